package io.jarnetes.cluster.staticpods;

import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.node.ContainerRun;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** A program whose output and exit status also go to its mirror Pod. */
record Contained(Program program, ContainerRun container) implements Program {

    /** Runs instead of the program if its manifest is refused, and only prints the reason. */
    record Refused(String name, Failure why) implements Program {

        @Override
        public int run(Invocation invocation) {
            invocation.err().println(why.text());
            invocation.failures().accept(why);
            return ContainerRun.START_ERROR;
        }
    }

    @Override
    public String name() {
        return program.name();
    }

    @Override
    public int run(Invocation given) throws Exception {
        OutputStream both =
                new OutputStream() {
                    @Override
                    public void write(int value) {
                        write(new byte[] {(byte) value}, 0, 1);
                    }

                    @Override
                    public void write(byte[] bytes, int offset, int length) {
                        container.write(bytes, offset, length);
                        given.err().write(bytes, offset, length);
                    }
                };
        PrintStream out = new PrintStream(both, true, StandardCharsets.UTF_8);
        try {
            int status =
                    program.run(
                            new Invocation(
                                    given.args(),
                                    given.env(),
                                    out,
                                    out,
                                    given.stop(),
                                    given.time(),
                                    given.warnings(),
                                    given.failures()));
            container.exit(status, given.stop().isDone());
            return status;
        } catch (Exception | Error e) {
            container.fail(Sentence.of(e));
            throw e;
        }
    }
}
