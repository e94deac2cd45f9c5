package io.jarnetes.launcher.install;

import io.jarnetes.launcher.Launcher;
import java.util.List;
import sun.misc.Signal;

/**
 * The members on which etcd's start-up cache is trained. They share one process, so that the cache
 * gets the profiles of a lone member, a leader and a follower. The arguments are their command
 * lines, each of which begins with {@code etcd}. The process ends with its standard input.
 */
final class EtcdRehearsal {
    private EtcdRehearsal() {}

    public static void main(String[] args) {
        TrainingProcess.whenInputEnds(() -> Signal.raise(new Signal("TERM")));
        List<String> rest = List.of(args);
        while (!rest.isEmpty()) {
            int begin = rest.lastIndexOf("etcd");
            List<String> member = rest.subList(begin, rest.size());
            Thread.ofPlatform().start(() -> Launcher.exitAfter(member));
            rest = rest.subList(0, begin);
        }
    }
}
