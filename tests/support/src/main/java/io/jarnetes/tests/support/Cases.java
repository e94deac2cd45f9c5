package io.jarnetes.tests.support;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** The arguments of a {@link CaseTest}, which {@code hack/test --case} finds by their names. */
public final class Cases {

    private Cases() {}

    /** All cases, or those in whose names the regular expression of {@code -Dcase} is found. */
    public static <T> Stream<Named<T>> of(Stream<Named<T>> cases) {
        List<Named<T>> all = cases.toList();
        List<String> names = all.stream().map(Named::getName).toList();
        if (names.isEmpty() || names.stream().distinct().count() < names.size()) {
            throw new IllegalArgumentException("a test needs cases with unique names: " + names);
        }
        report(names);
        Pattern wanted = Pattern.compile(System.getProperty("case", ""));
        return all.stream().filter(each -> wanted.matcher(each.getName()).find());
    }

    /** {@code hack/test} lists these names if none of them matches. */
    private static void report(List<String> names) {
        String file = System.getProperty("case.names");
        if (file == null) {
            return;
        }
        try {
            Files.write(Path.of(file), names, CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
