package io.jarnetes.etcd.server.program;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.log.ConsoleLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.log.ZapLog;
import io.jarnetes.etcd.server.config.BootException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The log that etcd's flags describe: its level, format and outputs.
 *
 * @param files the files to close together with the log
 */
record EtcdLog(Log log, List<OutputStream> files) implements AutoCloseable {
    private static final String CALLER = "etcdserver/server.go:1";

    private static final Map<String, Log.Level> LEVELS =
            Map.ofEntries(
                    Map.entry("debug", Log.Level.DEBUG),
                    Map.entry("info", Log.Level.INFO),
                    Map.entry("", Log.Level.INFO),
                    Map.entry("warn", Log.Level.WARN),
                    Map.entry("error", Log.Level.ERROR),
                    Map.entry("dpanic", Log.Level.FATAL),
                    Map.entry("panic", Log.Level.FATAL),
                    Map.entry("fatal", Log.Level.FATAL));

    static boolean isLevel(String word) {
        return LEVELS.containsKey(word);
    }

    /**
     * @throws BootException for values that upstream also refuses
     */
    static void check(LogFlags flags) {
        if (!flags.logger.get().equals("zap")) {
            throw new BootException("unknown logger option \"" + flags.logger.get() + "\"");
        }
        if (!List.of("json", "console").contains(flags.format.get())) {
            throw new BootException(
                    "unknown log format: "
                            + flags.format.get()
                            + ", supported values json, console");
        }
        List<String> outputs = outputs(flags);
        if (outputs.size() > 1 && outputs.contains("default")) {
            throw new BootException("multi logoutput for \"default\" is not supported yet");
        }
        if (flags.rotation.get()) {
            long files = outputs.stream().filter(EtcdLog::isFile).count();
            if (files > 1 || (files == 0 && outputs.size() == 1)) {
                throw new BootException(
                        "--log-outputs requires a single file path when --log-rotate-config-json is"
                                + " defined");
            }
            LogRotation.parse(flags.rotationConfig.get());
        }
    }

    private static List<String> outputs(LogFlags flags) {
        return List.of(flags.outputs.get().split(",", -1));
    }

    private static boolean isFile(String output) {
        return !List.of("default", "stderr", "stdout", "systemd/journal", "").contains(output);
    }

    static EtcdLog open(LogFlags flags, Invocation invocation) throws IOException {
        List<OutputStream> targets = new ArrayList<>();
        List<OutputStream> files = new ArrayList<>();
        for (String output : outputs(flags)) {
            if (isFile(output)) {
                OutputStream file =
                        flags.rotation.get()
                                ? LogRotation.parse(flags.rotationConfig.get())
                                        .open(Path.of(output))
                                : new BufferedOutputStream(
                                        Files.newOutputStream(
                                                Path.of(output),
                                                StandardOpenOption.CREATE,
                                                StandardOpenOption.APPEND));
                targets.add(file);
                files.add(file);
            } else {
                // systemd writes a service's output into its journal, so print to the same streams.
                targets.add(output.equals("stdout") ? invocation.out() : invocation.err());
            }
        }
        OutputStream out = targets.size() == 1 ? targets.getFirst() : new Tee(targets);
        Log.Level least =
                flags.debug.get()
                        ? Log.Level.DEBUG
                        : LEVELS.getOrDefault(flags.level.get(), Log.Level.INFO);
        boolean console = flags.format.get().equals("console");
        return new EtcdLog(
                console ? new ConsoleLog(out, least, CALLER) : new ZapLog(out, least, CALLER),
                files);
    }

    @Override
    public void close() throws IOException {
        for (OutputStream file : files) {
            file.close();
        }
    }

    /** Writes everything to all its outputs, even if one of them fails. */
    private static final class Tee extends OutputStream {
        private final List<OutputStream> targets;

        Tee(List<OutputStream> targets) {
            this.targets = targets;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            IOException failure = null;
            for (OutputStream target : targets) {
                try {
                    target.write(bytes, offset, length);
                    target.flush();
                } catch (IOException e) {
                    failure = e;
                }
            }
            if (failure != null) {
                throw failure;
            }
        }
    }
}
