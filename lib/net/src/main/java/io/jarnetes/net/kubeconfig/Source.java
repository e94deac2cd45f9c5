package io.jarnetes.net.kubeconfig;

import io.jarnetes.base.tls.Followed;
import io.jarnetes.text.pem.Pem;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A certificate, key or token: either its text, or the file that has it.
 *
 * @param file takes precedence; null for none
 */
record Source(String inline, @Nullable Path file) {
    static final Source NONE = new Source("", null);

    static Source of(@Nullable String text) {
        return text == null ? NONE : new Source(text, null);
    }

    boolean isSet() {
        return file != null || !inline.isEmpty();
    }

    /**
     * @throws io.jarnetes.text.pem.TlsException if the file can't be read
     */
    String text() {
        return file == null ? inline : Pem.read(file);
    }

    /** Makes a value now, and again whenever a file of these sources changes. */
    static <T> Supplier<T> follow(Supplier<T> maker, Source... sources) {
        List<Path> files =
                Stream.of(sources).flatMap(each -> Stream.ofNullable(each.file)).toList();
        if (!files.isEmpty()) {
            return new Followed<>(files, maker);
        }
        T value = maker.get();
        return () -> value;
    }

    @Override
    public String toString() {
        return file == null ? "(inline)" : file.toString();
    }
}
