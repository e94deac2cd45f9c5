package io.jarnetes.etcd.server.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.raft.log.Entries;
import io.jarnetes.etcd.raft.message.Entry;
import io.jarnetes.etcd.raft.message.EntryType;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which messages become one, and which must stay apart. */
final class MessageMergerTest {
    private static final long FOUR_ENTRIES = Entries.sizeBytes(append(10, 14).build().entries());

    private static Message.Builder message(MessageType type) {
        return Message.of(type).from(1).to(2).term(5);
    }

    private static Message.Builder append(long after, long last) {
        List<Entry> entries =
                LongStream.rangeClosed(after + 1, last)
                        .mapToObj(index -> new Entry(EntryType.NORMAL, 5, index, new byte[8]))
                        .toList();
        return message(MessageType.MSG_APP).index(after).logTerm(5).entries(entries);
    }

    private static Message.Builder answer(long index) {
        return message(MessageType.MSG_APP_RESP).index(index);
    }

    private static Message.Builder proposal(Entry... entries) {
        return message(MessageType.MSG_PROP).term(0).entries(List.of(entries));
    }

    private static List<Message> built(Message.Builder... messages) {
        return Stream.of(messages).map(Message.Builder::build).toList();
    }

    private static List<Message> merged(Message.Builder... messages) {
        return MessageMerger.merge(built(messages), FOUR_ENTRIES);
    }

    private static void assertApart(Message.Builder... messages) {
        assertThat(merged(messages)).isEqualTo(built(messages));
    }

    @Test
    void appendsBeginWithTheFirstAndHaveTheLastCommitIndex() {
        assertThat(
                        merged(
                                append(10, 11).logTerm(4).commit(8),
                                append(9, 11).to(3),
                                append(11, 13).commit(9),
                                append(11, 13).to(3),
                                append(13, 13).commit(10)))
                .isEqualTo(built(append(10, 13).logTerm(4).commit(10), append(9, 13).to(3)));
    }

    @Test
    void appendsWithAGapAnOverlapOrAnotherTermStayApart() {
        assertApart(append(10, 11), append(12, 13));
        assertApart(append(10, 12), append(11, 13));
        assertApart(append(10, 11), append(11, 12).term(7));
    }

    @Test
    void noMessageGrowsBeyondTheLimit() {
        assertThat(merged(append(10, 12), append(12, 14), append(14, 15), append(15, 16)))
                .isEqualTo(built(append(10, 14), append(14, 16)));
    }

    @Test
    void onlyAHigherAcknowledgementReplacesOne() {
        assertThat(merged(answer(11), answer(11), answer(13))).isEqualTo(built(answer(13)));
        assertApart(answer(13), answer(11));
        assertApart(answer(11), answer(12).reject(true), answer(13));
        assertApart(answer(11), answer(12).term(6));
    }

    @Test
    void proposalsKeepTheirOrderAndConfChangesTravelAlone() {
        Entry a = Entry.proposal(EntryType.NORMAL, new byte[] {1});
        Entry b = Entry.proposal(EntryType.NORMAL, new byte[] {2});
        Entry change = Entry.proposal(EntryType.CONF_CHANGE, new byte[] {3});
        assertThat(merged(proposal(a), proposal(b))).isEqualTo(built(proposal(a, b)));
        assertApart(proposal(a), proposal(change), proposal(b));
        assertApart(proposal(a), proposal(b).from(3));
    }

    @Test
    void theLastHeartbeatIsEnoughButEveryAnswerIsSent() {
        byte[] read = {1};
        Message.Builder last = message(MessageType.MSG_HEARTBEAT).context(read);
        assertThat(merged(message(MessageType.MSG_HEARTBEAT), last)).isEqualTo(built(last));
        assertApart(
                message(MessageType.MSG_HEARTBEAT_RESP).context(read),
                message(MessageType.MSG_HEARTBEAT_RESP));
    }
}
