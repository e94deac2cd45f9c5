package io.jarnetes.base.tls;

import io.jarnetes.base.BargingLock;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Something made from files, which is made again when one of them has another modification time,
 * size or identity. The files are checked at most ten times a second. While new files can't be
 * read, the old result stays.
 *
 * <p>Call {@link #get()} for each use, such as for every connection.
 */
public final class Followed<T> implements Supplier<T> {

    private static final long LOOK_NANOS = 100_000_000L;

    private final List<Path> files;
    private final Supplier<T> maker;
    private final BargingLock lock = new BargingLock();
    private List<Object> marks;
    private T made;
    private long looked = System.nanoTime();

    /**
     * @param files what {@code maker} reads
     * @throws TlsException when it can't be made the first time
     */
    public Followed(List<Path> files, Supplier<T> maker) {
        this.files = List.copyOf(files);
        this.maker = maker;
        this.marks = marks();
        this.made = maker.get();
    }

    @Override
    public T get() {
        return lock.get(this::current);
    }

    private T current() {
        long now = System.nanoTime();
        if (now - looked < LOOK_NANOS) {
            return made;
        }
        looked = now;
        List<Object> found = marks();
        if (!found.equals(marks)) {
            try {
                made = maker.get();
                marks = found;
            } catch (TlsException e) {
                // Perhaps only one file of a new pair has been written; the next check tries again.
                return made;
            }
        }
        return made;
    }

    private List<Object> marks() {
        List<Object> found = new ArrayList<>();
        for (Path file : files) {
            try {
                // Follows links: a mounted Secret is replaced by changing a link.
                BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
                found.add(now.lastModifiedTime());
                found.add(now.size());
                found.add(String.valueOf(now.fileKey()));
            } catch (IOException e) {
                found.add("absent");
            }
        }
        return found;
    }
}
