package io.jarnetes.tests.simulation.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.storage.backend.Backend;
import io.jarnetes.etcd.storage.disk.FaultyDisk;
import io.jarnetes.tests.support.PatchedClasses;
import java.lang.classfile.CodeElement;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the crash tests with planted faults. A test that doesn't find its fault tests nothing. */
@Tag("etcd")
@Tag("integration")
class PlantedFaultsTest {
    private static final int MOST_SEEDS = 60;
    private static final int CRASHES = 12;
    private static final String STORAGE = "io.jarnetes.etcd.storage.";

    /** Fails unless at least one of several seeds finds the fault. */
    private static void requireFound(LongFunction<@Nullable Throwable> run) {
        for (long seed = 1; seed <= MOST_SEEDS; seed++) {
            if (run.apply(seed) != null) {
                return;
            }
        }
        throw new AssertionError("no seed up to " + MOST_SEEDS + " finds the fault");
    }

    private static @Nullable Throwable failure(Runnable run) {
        try {
            run.run();
            return null;
        } catch (AssertionError | RuntimeException e) {
            return e;
        }
    }

    /** Runs the same crashes with the classes of another loader. */
    private static @Nullable Throwable failure(ClassLoader loader, long seed) {
        try {
            Method run =
                    loader.loadClass(Scenario.class.getName())
                            .getMethod("crashAfterCrash", long.class, int.class);
            run.invoke(null, seed, CRASHES);
            return null;
        } catch (InvocationTargetException e) {
            return e.getCause();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @ParameterizedTest
    @EnumSource(FaultyDisk.Fault.class)
    void faultsOfTheDiskAreFound(FaultyDisk.Fault fault) {
        requireFound(seed ->
                failure(() ->
                        Scenario.crashAfterCrash(
                                seed,
                                CRASHES,
                                Scenario.Plant.NONE,
                                disk -> new FaultyDisk(disk, fault))));
    }

    @Test
    void anIndexAheadOfTheLog() {
        requireFound(seed ->
                failure(() ->
                        Scenario.crashAfterCrash(
                                seed,
                                CRASHES,
                                Scenario.Plant.INDEX_AHEAD_OF_LOG,
                                Scenario.SOUND_DISK)));
    }

    @Test
    void tombstonesThatAreDropped() {
        ClassDesc backend = ClassDesc.of(Backend.class.getName());
        ClassLoader planted =
                PatchedClasses.of(
                        STORAGE + "mvcc.StoreWriteTxn",
                        "delete",
                        (code, old) -> {
                            for (CodeElement element : old) {
                                if (element instanceof InvokeInstruction call
                                        && call.owner().asSymbol().equals(backend)
                                        && call.name().equalsString("put")) {
                                    // Drops receiver, bucket, key and value, so that nothing is
                                    // stored.
                                    code.pop().pop().pop().pop();
                                } else {
                                    code.with(element);
                                }
                            }
                        });
        requireFound(seed -> failure(planted, seed));
    }

    @Test
    void pagesThatAreFreeBeforeTheCommitIsDurable() {
        ClassDesc freelist = ClassDesc.of(STORAGE + "bbolt.Freelist");
        ClassLoader planted =
                PatchedClasses.of(
                        STORAGE + "bbolt.Freelist",
                        "free",
                        (code, old) ->
                                // Calls giveBack(new long[] {first, pages, 0}) at once instead of
                                // waiting for the readers.
                                code.aload(0)
                                        .iconst_3()
                                        .newarray(TypeKind.LONG)
                                        .dup()
                                        .iconst_0()
                                        .lload(1)
                                        .lastore()
                                        .dup()
                                        .iconst_1()
                                        .iload(3)
                                        .i2l()
                                        .lastore()
                                        .invokevirtual(
                                                freelist,
                                                "giveBack",
                                                MethodTypeDesc.of(
                                                        ConstantDescs.CD_void,
                                                        ConstantDescs.CD_long.arrayType()))
                                        .return_());
        requireFound(seed -> failure(planted, seed));
    }

    @Test
    void aLogThatIsReleasedBeforeItsSnapshotIsSaved() {
        requireFound(seed ->
                failure(() ->
                        Scenario.crashAfterCrash(
                                seed,
                                CRASHES,
                                Scenario.Plant.RELEASE_BEFORE_SNAPSHOT,
                                Scenario.SOUND_DISK)));
    }

    @Test
    void withoutAFaultNothingIsFound() {
        ClassLoader sound =
                PatchedClasses.of(
                        STORAGE + "bbolt.Freelist", "free", (code, old) -> old.forEach(code::with));
        for (long seed = 1; seed <= 5; seed++) {
            assertThat(failure(sound, seed)).isNull();
        }
    }
}
