package io.jarnetes.etcd.ctl.command;

/**
 * How a program prints its usage and reports an invalid command line. This differs between programs
 * that use cobra.
 */
public interface UsageStyle {
    /** The usage text of a command. */
    String usage(Command command);

    /** The help text of a command. */
    default String help(Command command) {
        return usage(command);
    }

    /** Whether usage texts go to standard output even when they explain an error. */
    boolean usageOnStandardOutput();

    /** Whether the program prints an error again that cobra has already printed. */
    boolean repeatsErrors();

    /** cobra's own texts, with errors that the program repeats. */
    UsageStyle PLAIN =
            new UsageStyle() {
                @Override
                public String usage(Command command) {
                    return Usage.of(command);
                }

                @Override
                public boolean usageOnStandardOutput() {
                    return false;
                }

                @Override
                public boolean repeatsErrors() {
                    return true;
                }
            };
}
