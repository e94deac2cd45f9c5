package io.jarnetes.etcd.server.boot;

import io.jarnetes.etcd.server.net.Sockets;
import io.jarnetes.net.Urls;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Compares two lists of URLs at boot as upstream does: as text, and if they differ, by the
 * addresses that their host names resolve to. In containers a name may not resolve at first.
 */
final class PeerUrls {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long RETRY_MILLIS = 500;

    private PeerUrls() {}

    static boolean same(Collection<String> left, Collection<String> right) {
        return same(left, right, PATIENCE);
    }

    static boolean same(Collection<String> left, Collection<String> right, Duration timeout) {
        if (new TreeSet<>(left).equals(new TreeSet<>(right))) {
            return true;
        }
        if (left.size() != right.size()) {
            return false;
        }
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            TreeSet<String> one = resolved(left);
            TreeSet<String> other = resolved(right);
            if (one != null && other != null) {
                return one.equals(other);
            }
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
        }
    }

    /** The URLs with addresses instead of names; null while one of the names doesn't resolve. */
    private static @Nullable TreeSet<String> resolved(Collection<String> urls) {
        TreeSet<String> found = new TreeSet<>();
        try {
            for (String url : urls) {
                URI uri = Urls.ofMember(url);
                if (Sockets.isUnix(uri)) {
                    found.add(url);
                    continue;
                }
                String address = InetAddress.getByName(Urls.host(uri)).getHostAddress();
                found.add(uri.getScheme() + "://" + address + ":" + Urls.port(uri));
            }
            return found;
        } catch (UnknownHostException e) {
            return null;
        }
    }
}
