package io.jarnetes.base;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.patch.ChangeDelta;
import com.github.difflib.patch.Chunk;
import com.github.difflib.patch.Patch;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;

/** The differences between two texts, line by line. */
public final class UnifiedDiff {

    private static final int CONTEXT_LINES = 3;

    /** The search takes time with the square of the changes, and a client may choose the texts. */
    private static final int MAX_CHANGED_LINES = 4_000;

    private UnifiedDiff() {}

    /**
     * Hunks with three lines around each change; every line ends. After too many changes, one hunk
     * replaces the whole text.
     */
    public static String of(List<String> a, List<String> b) {
        Patch<String> patch = new Patch<>();
        try {
            patch = DiffUtils.diff(a, b, new Limit());
        } catch (CancellationException e) {
            patch.addDelta(new ChangeDelta<>(new Chunk<>(0, a), new Chunk<>(0, b)));
        }
        // The first two lines name the files.
        return UnifiedDiffUtils.generateUnifiedDiff("", "", a, patch, CONTEXT_LINES).stream()
                .skip(2)
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    private static final class Limit implements DiffAlgorithmListener {
        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int changedLines, int max) {
            if (changedLines > MAX_CHANGED_LINES) {
                throw new CancellationException();
            }
        }

        @Override
        public void diffEnd() {}
    }
}
