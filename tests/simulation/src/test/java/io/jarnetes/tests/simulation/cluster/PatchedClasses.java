package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.tests.simulation.cluster.checks.Happening;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A class loader that changes one method. It loads all of etcd's classes again, so that they use
 * the changed one; only the types in a run's report are shared. A patch that finds nothing to
 * change is an error, because the fault wouldn't be planted then.
 */
final class PatchedClasses extends ClassLoader {
    private static final List<String> RELOADED =
            List.of("io.jarnetes.etcd.", "io.jarnetes.tests.simulation.");
    private static final Set<String> SHARED =
            Set.of(Report.class.getName(), Happening.class.getName());

    /**
     * Makes certain calls always return true.
     *
     * @param owner the class that contains the calls
     * @param method the method that contains the calls
     * @param callee the called method, an instance method with an index and a term as parameters
     */
    record Patch(String owner, String method, String callee) {
        /**
         * Removes a leader's check that an entry is of its own term before it commits it (Raft
         * §5.4.2).
         */
        static final Patch COMMIT_OLD_TERM =
                new Patch("io.jarnetes.etcd.raft.Replication", "maybeCommit", "matches");

        private static final String CALLEE_TYPE = "(JJ)Z";

        byte[] apply(byte[] original) {
            ClassFile files = ClassFile.of();
            ClassModel parsed = files.parse(original);
            int[] replaced = new int[1];
            CodeTransform always =
                    (code, element) -> {
                        if (element instanceof InvokeInstruction call
                                && call.name().equalsString(callee)
                                && call.type().equalsString(CALLEE_TYPE)) {
                            // The stack has the instance and two longs.
                            code.pop2().pop2().pop().iconst_1();
                            replaced[0]++;
                        } else {
                            code.with(element);
                        }
                    };
            byte[] patched =
                    files.transformClass(
                            parsed, ClassTransform.transformingMethodBodies(this::isIn, always));
            if (replaced[0] != 1) {
                throw new IllegalStateException(
                        "the patch wants one call of "
                                + callee
                                + CALLEE_TYPE
                                + " in "
                                + owner
                                + "."
                                + method
                                + ", and found "
                                + replaced[0]
                                + ": the code has changed, and the patch must follow it");
            }
            return patched;
        }

        private boolean isIn(MethodModel candidate) {
            return candidate.methodName().equalsString(method);
        }
    }

    private final @Nullable Patch patch;

    /**
     * @param patch null to change nothing
     */
    PatchedClasses(@Nullable Patch patch) {
        super(PatchedClasses.class.getClassLoader());
        this.patch = patch;
    }

    /** Runs seeds with the classes of this loader. */
    @SuppressWarnings("unchecked") // Simulation.runner has this type.
    LongFunction<Report> runner() {
        return (LongFunction<Report>) call(Simulation.class, "runner");
    }

    /**
     * Calls a static method without parameters in this loader's version of a class; throws the
     * method's own exceptions.
     *
     * @param owner the class as the ordinary loader has it
     */
    Object call(Class<?> owner, String name) {
        try {
            Method method = loadClass(owner.getName()).getDeclaredMethod(name);
            method.setAccessible(true);
            return method.invoke(null);
        } catch (InvocationTargetException e) {
            switch (e.getCause()) {
                case Error error -> throw error;
                case RuntimeException failure -> throw failure;
                case null, default -> throw new IllegalStateException(e);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (RELOADED.stream().noneMatch(name::startsWith) || SHARED.contains(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? define(name) : loaded;
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = in.readAllBytes();
            if (patch != null && name.equals(patch.owner())) {
                bytes = patch.apply(bytes);
            }
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
