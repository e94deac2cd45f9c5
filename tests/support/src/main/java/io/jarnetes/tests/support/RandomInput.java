package io.jarnetes.tests.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.ThreadMXBean;
import io.jarnetes.text.GoQuote;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * Feeds a parser with seeded random input. For each input, the parser must return or throw a
 * documented error whose message says nothing of Java, within limits of CPU time, allocation and
 * the message's size. Some inputs are tens of kB long, so work that grows with the square of the
 * input, or recursion for each character, breaks these limits.
 *
 * <pre>{@code
 * RandomInput.ofText("selectors", List.of("a=b", "a in (b,c)"), List.of("(", "!", "notin"))
 *         .refusedWith(SelectorException.class)
 *         .feedText(2_000, Selector::parse);
 * }</pre>
 *
 * <p>Each input has one of the {@link Seeds}, out of ten times as many. A failure lists the first
 * seed of each different fault. With {@code -Dseconds=N}, each parser gets further seeds until that
 * time is over, and its slowest input is printed.
 */
public final class RandomInput {

    private static final Duration MAX_CPU_TIME = Duration.ofSeconds(20);
    private static final int USUAL_ALLOCATED_MIB = 128;
    private static final int MAX_MESSAGE_CHARS = 2 << 20;
    private static final Pattern JAVA_WORDS =
            Pattern.compile(
                    "\\b(javax?|sun|com\\.fasterxml|com\\.google|io\\.jarnetes|io\\.netty)\\.[a-z]+\\."
                            + "|[a-zO]Exception\\b|For input string|out of bounds for length"
                            + "|^null$");

    private final ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    private final String name;
    private final Function<RandomGenerator, byte[]> generator;
    private final Map<String, AssertionError> faults = new LinkedHashMap<>();
    private List<Class<?>> documented = List.of();
    private volatile Round round = new Round(0, new byte[0], 0);
    private int maxAllocatedMib = USUAL_ALLOCATED_MIB;
    private long accepted;
    private long slowestNanos;
    private String slowest = "";

    /** A parser or a writer. */
    @FunctionalInterface
    public interface Step<A, B> {
        B apply(A from) throws Exception;
    }

    private record Round(long seed, byte[] input, long cpuNanosBefore) {}

    private RandomInput(String name, Function<RandomGenerator, byte[]> generator) {
        this.name = name;
        this.generator = generator;
    }

    /** For formats that need more than a {@link Mutator}, such as a correct checksum. */
    public static RandomInput of(String name, Function<RandomGenerator, byte[]> generator) {
        return new RandomInput(name, generator);
    }

    /** Damaged copies of valid examples. */
    public static RandomInput ofBytes(String name, List<byte[]> examples) {
        return of(name, new Mutator(examples, List.of())::next);
    }

    /** Damaged copies of valid examples, with pieces of the syntax inserted. */
    public static RandomInput ofText(String name, List<String> examples, List<String> tokens) {
        return of(name, new Mutator(utf8(examples), utf8(tokens))::next);
    }

    /** The exact classes of the documented errors; their subclasses don't count. */
    public RandomInput refusedWith(Class<?>... errors) {
        documented = List.of(errors);
        return this;
    }

    /** For a parser whose work has a bound of its own, which is above the usual limit. */
    public RandomInput allocatingUpToMib(int limit) {
        maxAllocatedMib = limit;
        return this;
    }

    /** Like {@link #feed}, with the input decoded as UTF-8. */
    public void feedText(int count, ThrowingConsumer<String> parser) {
        feed(count, input -> parser.accept(new String(input, UTF_8)));
    }

    /** Like {@link #roundTrip}, for a format that is text in UTF-8. */
    public <T> void roundTripText(int count, Step<String, T> parser, Step<T, String> writer) {
        roundTrip(
                count,
                input -> parser.apply(new String(input, UTF_8)),
                value -> writer.apply(value).getBytes(UTF_8));
    }

    /**
     * Like {@link #feed}. Each value that the parser returns is also written and parsed again, and
     * must then be equal.
     */
    public <T> void roundTrip(int count, Step<byte[], T> parser, Step<T, byte[]> writer) {
        feed(
                count,
                input -> {
                    T value = parser.apply(input);
                    byte[] written = writer.apply(value);
                    T again;
                    try {
                        again = parser.apply(written);
                    } catch (Exception e) {
                        throw new AssertionError("what was written is refused: " + e, e);
                    }
                    if (!Objects.deepEquals(value, again)) {
                        throw new AssertionError("the value changes through " + quoted(written));
                    }
                });
    }

    /** Calls the parser with each input, all on one new thread. The parser may assert more. */
    public void feed(int count, ThrowingConsumer<byte[]> parser) {
        long[] seeds = Seeds.range(count, 10 * count).toArray();
        supervise(Thread.ofPlatform().daemon().name(name).start(() -> run(seeds, parser)));
        if (!faults.isEmpty()) {
            List<String> lines = faults.values().stream().map(Throwable::getMessage).toList();
            throw new AssertionError(String.join("\n", lines), faults.values().iterator().next());
        }
    }

    private void run(long[] seeds, ThrowingConsumer<byte[]> parser) {
        // A single input is a fixed one, and gains nothing from more time.
        long seconds = seeds.length > 1 ? Long.getLong("seconds", 0) : 0;
        long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
        try {
            long done = 0;
            for (; done < seeds.length || System.nanoTime() - end < 0; done++) {
                long seed = seeds[0] + done;
                byte[] input = generator.apply(new SplittableRandom(seed));
                round = new Round(seed, input, threads.getCurrentThreadCpuTime());
                check(input, parser);
            }
            if (seconds > 0) {
                long cpuSeconds = Duration.ofNanos(threads.getCurrentThreadCpuTime()).toSeconds();
                System.out.printf(
                        "%d inputs, %d accepted, in %d s of CPU time. %s%n",
                        done, accepted, cpuSeconds, slowest);
            }
        } catch (RuntimeException | Error e) {
            note("the generator failed after this input", e);
        }
    }

    private void check(byte[] input, ThrowingConsumer<byte[]> parser) {
        long allocatedBefore = threads.getCurrentThreadAllocatedBytes();
        try {
            parser.accept(input);
            accepted++;
        } catch (Throwable thrown) {
            String message = String.valueOf(thrown.getMessage());
            if (!documented.contains(thrown.getClass())) {
                note("undocumented error", thrown);
            } else if (message.length() > MAX_MESSAGE_CHARS) {
                note("too long a message", thrown);
            } else if (JAVA_WORDS.matcher(message).find()) {
                note("Java's words in a message", thrown);
            }
        }
        long allocated = threads.getCurrentThreadAllocatedBytes() - allocatedBefore;
        if (allocated > (long) maxAllocatedMib << 20) {
            note("too much memory", new AssertionError(allocated + " bytes"));
        }
        long cpuNanos = threads.getCurrentThreadCpuTime() - round.cpuNanosBefore();
        if (cpuNanos > slowestNanos) {
            slowestNanos = cpuNanos;
            slowest = describe("the slowest took " + Duration.ofNanos(cpuNanos).toMillis() + " ms");
        }
    }

    /** Waits for the thread. The limit is on its CPU time, so that a busy machine fails no test. */
    private void supervise(Thread thread) {
        try {
            while (!thread.join(Duration.ofSeconds(1))) {
                long cpuNanos = threads.getThreadCpuTime(thread.threadId());
                if (cpuNanos - round.cpuNanosBefore() > MAX_CPU_TIME.toNanos()) {
                    AssertionError stuck = new AssertionError(describe("too much time"));
                    stuck.setStackTrace(thread.getStackTrace());
                    throw stuck;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(describe("interrupted"), e);
        }
    }

    private void note(String fault, Throwable thrown) {
        String place =
                Arrays.stream(thrown.getStackTrace())
                        .filter(frame -> frame.getClassName().startsWith("io.jarnetes."))
                        .findFirst()
                        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                        .orElse("an unknown place");
        String text = fault + " at " + place + ": " + shortened(thrown.toString());
        faults.computeIfAbsent(
                fault + thrown.getClass() + place, _ -> new AssertionError(describe(text), thrown));
    }

    private String describe(String fault) {
        Round failed = round;
        String input = quoted(failed.input());
        return "%s, -Dseed=%d: %s; input: %s".formatted(name, failed.seed(), fault, input);
    }

    private static String quoted(byte[] bytes) {
        return GoQuote.ofBytes(shortened(new String(bytes, ISO_8859_1)));
    }

    /** Keeps both ends, because a long run hides what follows it. */
    private static String shortened(String text) {
        int length = text.length();
        return length <= 300 ? text : text.substring(0, 200) + "..." + text.substring(length - 100);
    }

    private static List<byte[]> utf8(List<String> texts) {
        return texts.stream().map(text -> text.getBytes(UTF_8)).toList();
    }
}
