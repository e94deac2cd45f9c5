package io.jarnetes.etcd.extras.v2ctl;

import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The environment of the commands.
 *
 * @param env the environment variables
 * @param input reads all of standard input
 * @param password asks for a password, with this prompt
 * @param programs runs other programs
 * @param endless called by commands that only end when they are interrupted, so that this counts as
 *     success
 * @param version the emulated version of upstream
 */
public record Host(
        Map<String, String> env,
        Supplier<String> input,
        UnaryOperator<String> password,
        Programs programs,
        Runnable endless,
        PrintStream out,
        PrintStream err,
        String version) {

    /** Runs programs. */
    public interface Programs {
        /**
         * Runs a program until it ends.
         *
         * @param env additional environment variables
         * @return whether it could be started; if not, the reason was printed to standard error
         */
        boolean run(List<String> words, Map<String, String> env);
    }
}
