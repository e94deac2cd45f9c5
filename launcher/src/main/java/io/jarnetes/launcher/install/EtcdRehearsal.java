package io.jarnetes.launcher.install;

import io.jarnetes.launcher.Launcher;
import java.util.List;

/**
 * The members on which etcd's start-up cache is trained. They share one process, so that the cache
 * gets the profiles of a lone member, a leader and a follower. The arguments are their command
 * lines, each of which begins with {@code etcd}. A signal stops one member, and the process ends
 * with it.
 */
final class EtcdRehearsal {
    private EtcdRehearsal() {}

    public static void main(String[] args) {
        List<String> rest = List.of(args);
        while (!rest.isEmpty()) {
            int begin = rest.lastIndexOf("etcd");
            String[] member = rest.subList(begin, rest.size()).toArray(String[]::new);
            Thread.ofPlatform().start(() -> Launcher.main(member));
            rest = rest.subList(0, begin);
        }
    }
}
