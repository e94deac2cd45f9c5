package io.jarnetes.tests.etcd.mixed.history;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.etcd.mixed.history.History.Entry;
import io.jarnetes.tests.etcd.mixed.history.History.Operation;
import io.jarnetes.tests.etcd.mixed.history.History.Response;
import io.jarnetes.tests.etcd.mixed.history.Request.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The model accepts and refuses the right histories. Operations here don't overlap. */
@Tag("etcd")
final class HistoryPeersTest {
    private static final Entry A = new Entry("k", "a", 2, 2, 1);
    private static final Entry B = new Entry("k", "b", 2, 3, 2);
    private static final Request GET = Request.of(Kind.GET, "k");
    private static final Request DELETE = Request.of(Kind.DELETE, "k");

    private final List<Operation> operations = new ArrayList<>();

    private static Request put(String value) {
        return new Request(Kind.PUT, "k", value, 0);
    }

    private static Response changed(long revision) {
        return new Response(revision, true, List.of());
    }

    private static Response found(long revision, Entry... entries) {
        return new Response(revision, false, List.of(entries));
    }

    private void add(Request request, @Nullable Response response) {
        long time = 2L * operations.size();
        operations.add(new Operation("m", time, time + 1, request, response));
    }

    private void verify(Entry... events) throws IOException {
        new History(operations, List.of(events)).verify();
    }

    private void assertRefused(String reason, Entry... events) {
        assertThatThrownBy(() -> verify(events)).hasMessageContaining(reason);
    }

    @Test
    void anUnansweredWriteMayTakeEffectLateOrNever() throws IOException {
        add(put("a"), changed(2));
        add(put("b"), null);
        add(DELETE, null);
        add(GET, found(2, A));
        verify(A);
        add(GET, found(3, B));
        verify(A, B);
        add(GET, found(4));
        verify(A, B, new Entry("k", "", 0, 4, 0));
    }

    @Test
    void anUnansweredWriteTakesNoEffectBeforeItsCall() {
        add(GET, found(2, A));
        add(put("a"), null);
        assertRefused("m answered {Kind:GET", A);
    }

    @Test
    void anUnansweredWriteTakesEffectOnlyOnce() {
        add(put("a"), null);
        assertRefused("which no request has caused", A, new Entry("k", "a", 2, 3, 2));
    }

    @Test
    void anAnsweredWriteIsNeverLost() {
        add(put("a"), changed(2));
        add(put("b"), changed(2));
        assertRefused("m answered {Kind:PUT Key:k Value:b", A);
    }

    @Test
    void aSwapComparesTheModRevision() throws IOException {
        add(put("a"), changed(2));
        add(new Request(Kind.SWAP, "k", "x", 0), found(2, A));
        add(new Request(Kind.SWAP, "k", "b", 2), changed(3));
        verify(A, B);
        add(new Request(Kind.SWAP, "k", "c", 2), changed(4));
        assertRefused("m answered {Kind:SWAP Key:k Value:c", A, B, new Entry("k", "c", 2, 4, 3));
    }

    @Test
    void aWatchShowsEachChangeOnceAndAsItWas() {
        add(put("a"), changed(2));
        add(put("b"), changed(3));
        assertRefused("where revision 2 is due", B);
        assertRefused("where revision 3 is due", A, A, B);
        assertRefused("not linearizable", A);
        assertRefused("not linearizable", A, new Entry("k", "b", 3, 3, 1));
    }

    /** A search that tried both outcomes of each would never end. */
    @Test
    void aFaultIsFoundBehindManyUnansweredWrites() {
        for (int i = 0; i < 500; i++) {
            add(put("lost" + i), null);
            add(DELETE, null);
        }
        add(put("a"), changed(2));
        add(GET, found(1));
        assertRefused("m answered {Kind:GET", A);
    }
}
