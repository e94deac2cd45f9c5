package io.jarnetes.console.lessons;

/** Why a check doesn't hold yet, in both languages. */
public enum Reason {
    SNAPSHOT(
            "This console shows a snapshot file; a check needs a running cluster.",
            "這個主控台顯示的是快照檔；檢查需要執行中的 cluster。"),
    NO_ANSWER("etcd can't be read: %s.", "無法讀取 etcd：%s。"),
    MISSING("The key %s doesn't exist.", "key %s 不存在。"),
    STILL_THERE("The key %s still exists.", "key %s 仍然存在。"),
    NOT_DELETED(
            "No key that begins with %s has been deleted, as far as the console has seen.",
            "就主控台所見，還沒有以 %s 開頭的 key 被刪除。"),
    OTHER_VALUE("The key %s has the value \"%s\", not \"%s\".", "key %s 的值是「%s」，而不是「%s」。"),
    OTHER_FIELD("In %s, %s is \"%s\", not \"%s\".", "在 %s 中，%s 是「%s」，而不是「%s」。"),
    NOT_REPLACED("%s is still the old object.", "%s 仍然是原來的物件。"),
    NOT_AN_OBJECT(
            "The key %s holds no object that this console can read.", "key %s 的內容不是這個主控台能讀取的物件。"),
    OTHER_COUNT(
            "The number of keys that begin with %s is %s, not %s.",
            "以 %s 開頭的 key 有 %s 個，而不是 %s 個。"),
    TOO_FEW_WRITES(
            "Some writes are missing: the revision is %s, and should be at least %s.",
            "還有寫入沒有完成：revision 是 %s，應該至少是 %s。"),
    NOT_RESTARTED("The member hasn't been restarted.", "member 還沒有重新啟動過。"),
    NOT_COMPACTED("Revision %s isn't compacted yet.", "revision %s 還沒有被壓縮。"),
    TOO_LARGE(
            "The database's file has %s bytes, and should have fewer than %s.",
            "資料庫檔案有 %s 位元組，應該少於 %s。"),
    OTHER_MEMBERS("The number of members is %s, not %s.", "cluster 有 %s 個 member，而不是 %s 個。"),
    NO_MEMBER("The cluster has no member %s.", "cluster 中沒有 member %s。"),
    STILL_MEMBER("The old %s is still a member.", "舊的 %s 仍然是 member。"),
    DOWN("%s doesn't answer.", "%s 沒有回應。"),
    LEADERLESS("%s has no leader.", "%s 沒有 leader。"),
    UP("%s still answers, and has a leader.", "%s 仍有回應，而且有 leader。"),
    NOT_LEADER("%s isn't the leader.", "%s 不是 leader。"),
    NO_ALARM("No member has raised the alarm %s.", "沒有 member 發出 %s 警報。"),
    ALARM("The alarm %s is still raised.", "%s 警報尚未解除。"),
    AUTH_OFF("Authentication isn't enabled.", "驗證尚未啟用。"),
    AUTH_ON("Authentication is still enabled.", "驗證仍然是啟用的。");

    private final String english;
    private final String chinese;

    Reason(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    public String in(Language language, Object... details) {
        return language.choose(english, chinese).formatted(details);
    }
}
