package io.jarnetes.benchmarks.measure;

import io.jarnetes.benchmarks.report.Figures;
import io.jarnetes.benchmarks.report.Report;
import io.jarnetes.benchmarks.report.Section;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * What an area needs for its measurements.
 *
 * @param work a folder that is deleted after the area
 * @param loops for the load generators
 */
public record Run(
        Options options, Programs programs, Report report, Path work, EventLoopGroup loops) {

    /** Measures the figures of one section. */
    public interface Measurement {
        void into(Figures figures) throws IOException, InterruptedException;
    }

    public boolean wants(Section... any) {
        return Stream.of(any).anyMatch(options.sections()::contains);
    }

    /** Chooses between the numbers for a full run, for --short, and for --smoke. */
    public int size(int full, int brief, int smoke) {
        return options.size(full, brief, smoke);
    }

    public int rounds(int full, int brief) {
        return options.number("--runs", size(full, brief, 1));
    }

    /** The certificates for API servers that run alone. */
    public Path pki() throws IOException, InterruptedException {
        Path pki = work.resolve("pki");
        if (!Files.exists(pki)) {
            Processes.output(
                    Processes.plus(programs.ours("pki").command(), "init", "--out=" + pki));
        }
        return pki;
    }

    /**
     * Measures and records a section, if it was asked for. After a failure, the figures until then
     * are recorded, and the area goes on.
     *
     * @param peer the name of the other side
     * @param method says what is measured, how often and for how long
     */
    public void measure(Section section, String peer, String method, Measurement measurement)
            throws IOException, InterruptedException {
        if (!wants(section)) {
            return;
        }
        Progress.say(section.command());
        Figures figures = new Figures(peer);
        boolean failed = true;
        try {
            measurement.into(figures);
            failed = false;
        } catch (IOException | RuntimeException e) {
            Progress.fail(section.command(), e);
        } finally {
            report.record(section, method, figures, failed);
        }
    }
}
