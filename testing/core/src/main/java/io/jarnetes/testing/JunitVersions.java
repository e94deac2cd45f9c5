package io.jarnetes.testing;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;
import org.junit.platform.launcher.TestExecutionListener;

/**
 * Warns if JUnit's Jupiter and Platform are from different releases, as in a project that has its
 * own JUnit beside ours. JUnit then usually fails before it calls any extension. Some mixes work,
 * so none is refused. Also warns of a JUnit that is too old, which may run no test and report
 * success.
 */
final class JunitVersions {

    /** Public only for the ServiceLoader. */
    public static final class Listener implements LauncherSessionListener {
        @Override
        public void launcherSessionOpened(LauncherSession session) {
            try {
                String jupiter = version(Test.class);
                // Jupiter's API brings the first of these jars, and an engine the second.
                conflict(jupiter, version(JUnitException.class))
                        .or(() -> conflict(jupiter, version(TestEngine.class)))
                        .ifPresent(Warnings::print);
            } catch (NoClassDefFoundError e) {
                // The project uses JarnetesCluster with another engine, and has excluded Jupiter.
            }
        }
    }

    /**
     * Public only for the ServiceLoader. Old launchers know only this kind of listener, and may
     * never call it.
     */
    public static final class AgeListener implements TestExecutionListener {
        static {
            try {
                tooOld(version(Test.class)).ifPresent(Warnings::print);
            } catch (NoClassDefFoundError e) {
                // The project has excluded Jupiter.
            }
        }
    }

    private JunitVersions() {}

    private static @Nullable String version(Class<?> type) {
        return type.getPackage().getImplementationVersion();
    }

    static Optional<String> tooOld(@Nullable String jupiter) {
        return Optional.ofNullable(jupiter)
                .filter(version -> version.matches("5\\.[0-4]\\..*"))
                .map(version ->
                        "classes with @JarnetesTest don't run with JUnit "
                                + version
                                + ". They need JUnit 5.5, and 5.9 for all features: import the BOM"
                                + " org.junit:junit-bom:5.14.4 in your build, and remove JUnit's other versions");
    }

    static Optional<String> conflict(@Nullable String jupiter, @Nullable String platform) {
        if (jupiter == null || platform == null) {
            return Optional.empty();
        }
        // The Platform of JUnit 5.x.y has the version 1.x.y.
        String release = platform.startsWith("1.") ? "5" + platform.substring(1) : platform;
        String minor = release.substring(0, release.lastIndexOf('.') + 1);
        // In a jar that bundles both, they have that jar's version.
        if (jupiter.startsWith(minor) || jupiter.equals(platform)) {
            return Optional.empty();
        }
        return Optional.of(
                VersionConflict.advice(
                        "JUnit Jupiter " + jupiter + ", JUnit Platform " + platform));
    }
}
