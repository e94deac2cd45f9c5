package io.jarnetes.tests.support;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Damages valid input in the ways that break parsers: wrong lengths, missing ends, tokens in the
 * wrong place, very deep nesting, and very long runs of one piece.
 *
 * @param examples valid inputs, at least one
 * @param tokens pieces of the format's syntax, which random bytes would rarely hit
 */
public record Mutator(List<byte[]> examples, List<byte[]> tokens) {

    /** Enough for a repeated opening bracket to overflow the stack of a recursive parser. */
    private static final int MAX_REPEATED_BYTES = 60_000;

    /** Long inputs are slow, so only one in this many is stretched. */
    private static final int INPUTS_PER_STRETCH = 32;

    /** One of the examples, either with one to four changes, or stretched to tens of kB. */
    public byte[] next(RandomGenerator random) {
        byte[] input = pick(examples, random);
        if (random.nextInt(INPUTS_PER_STRETCH) == 0) {
            // Two runs show work that grows with their product, such as a long path in each error.
            return random.nextBoolean()
                    ? stretch(input, MAX_REPEATED_BYTES, random.nextInt(input.length + 1), random)
                    : stretchTwice(input, random);
        }
        for (int changes = 1 + random.nextInt(1 + random.nextInt(4)); changes > 0; changes--) {
            input = change(input, random);
        }
        return input;
    }

    private byte[] change(byte[] input, RandomGenerator random) {
        int at = random.nextInt(input.length + 1);
        return switch (random.nextInt(12)) {
            case 0, 1, 2, 3 -> overwrite(input, at, random);
            case 4 -> Arrays.copyOf(input, at);
            case 5, 6 -> replace(input, at, 1 + random.nextInt(8), new byte[0]);
            case 7, 8 -> replace(input, at, 0, piece(random));
            case 9, 10 -> replace(input, at, 1 + random.nextInt(4), piece(random));
            default -> replace(input, at, 0, repeat(piece(random), 2 + random.nextInt(30)));
        };
    }

    private byte[] stretchTwice(byte[] input, RandomGenerator random) {
        int later = random.nextInt(input.length + 1);
        byte[] once = stretch(input, MAX_REPEATED_BYTES / 2, later, random);
        return stretch(once, MAX_REPEATED_BYTES / 2, random.nextInt(later + 1), random);
    }

    /**
     * Inserts a long run and damages nothing else, so that the parser gets as far as the run. A
     * piece that is repeated where it stands often leaves the input valid.
     */
    private byte[] stretch(byte[] input, int bytes, int at, RandomGenerator random) {
        int end = Math.min(input.length, at + 1 + random.nextInt(1 + random.nextInt(24)));
        byte[] piece =
                at < end && random.nextBoolean()
                        ? Arrays.copyOfRange(input, at, end)
                        : piece(random);
        return replace(input, at, 0, repeat(piece, bytes / Math.max(1, piece.length)));
    }

    /** A copy of the same length, with one to eight other bytes from the position on. */
    public static byte[] overwrite(byte[] input, int at, RandomGenerator random) {
        byte[] changed = input.clone();
        if (at >= input.length) {
            return changed;
        }
        switch (random.nextInt(4)) {
            case 0 -> changed[at] ^= (byte) (1 << random.nextInt(8));
            case 1 -> changed[at] += (byte) (random.nextBoolean() ? 1 : -1);
            case 2 -> changed[at] = (byte) random.nextInt();
            default -> {
                byte[] number = edgeNumber(random);
                int length = Math.min(number.length, input.length - at);
                System.arraycopy(number, 0, changed, at, length);
            }
        }
        return changed;
    }

    /** Zero, -1, or the largest or smallest number of some width, in either byte order. */
    private static byte[] edgeNumber(RandomGenerator random) {
        byte[] number = new byte[1 + random.nextInt(8)];
        Arrays.fill(number, (byte) (random.nextBoolean() ? 0 : -1));
        if (random.nextBoolean()) {
            number[random.nextBoolean() ? 0 : number.length - 1] ^= (byte) 0x80;
        }
        return number;
    }

    private byte[] piece(RandomGenerator random) {
        if (!tokens.isEmpty() && random.nextInt(3) > 0) {
            return pick(tokens, random);
        }
        byte[] example = pick(examples, random);
        int from = random.nextInt(example.length + 1);
        int to = Math.min(example.length, from + 1 + random.nextInt(24));
        return Arrays.copyOfRange(example, from, to);
    }

    private static byte[] repeat(byte[] piece, int times) {
        ByteBuffer repeated = ByteBuffer.allocate(piece.length * times);
        while (repeated.hasRemaining()) {
            repeated.put(piece);
        }
        return repeated.array();
    }

    private static byte[] replace(byte[] input, int at, int length, byte[] piece) {
        int end = Math.min(input.length, at + length);
        return ByteBuffer.allocate(at + piece.length + input.length - end)
                .put(input, 0, at)
                .put(piece)
                .put(input, end, input.length - end)
                .array();
    }

    private static byte[] pick(List<byte[]> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
