package io.jarnetes.backup.open;

import io.jarnetes.apiserver.server.readonly.FrozenKeys;
import io.jarnetes.backup.files.Steps;
import io.jarnetes.cluster.directory.TemporaryFolder;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A running cluster's keys at one revision, in a temporary file. The cluster compacts its past
 * every five minutes, which would otherwise end the session.
 */
public final class CopiedKeys implements FrozenKeys, AutoCloseable {
    private record Place(long offset, int length, long revision) {}

    private final NavigableMap<String, Place> places = new TreeMap<>();
    private final long revision;
    private final String prefix;

    /** Unlike a channel, it stays open when a reading request is interrupted. */
    private final RandomAccessFile file;

    public CopiedKeys(FrozenKeys cluster, TemporaryFolder folder, Steps steps) throws IOException {
        revision = cluster.revision();
        prefix = cluster.prefix();
        file = new RandomAccessFile(folder.newFile("values").toFile(), "rw");
        try {
            steps.begin("Copying revision " + revision);
            long[] all = {0};
            cluster.keys(_ -> all[0]++);
            cluster.entries(
                    prefix,
                    "",
                    entry -> {
                        steps.expect(append(entry, folder));
                        steps.reached(places.size(), all[0]);
                        return true;
                    });
        } catch (RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Returns the file's size. */
    private long append(Entry entry, TemporaryFolder folder) {
        try {
            Place place = new Place(file.getFilePointer(), entry.value().length, entry.revision());
            file.write(entry.value());
            places.put(entry.key(), place);
            return place.offset() + place.length();
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public String prefix() {
        return prefix;
    }

    @Override
    public synchronized @Nullable Entry get(String key) {
        Place place = places.get(key);
        if (place == null) {
            return null;
        }
        try {
            byte[] value = new byte[place.length()];
            file.seek(place.offset());
            file.readFully(value);
            return new Entry(key, value, place.revision());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void keys(Consumer<String> taker) {
        places.keySet().forEach(taker);
    }

    @Override
    public void entries(String below, String from, Predicate<Entry> taker) {
        for (String key : places.tailMap(from.isEmpty() ? below : from).keySet()) {
            if (!key.startsWith(below) || !taker.test(Objects.requireNonNull(get(key)))) {
                return;
            }
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
