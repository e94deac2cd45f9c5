package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.format.Text;
import io.jarnetes.console.lessons.Language;
import io.jarnetes.console.lessons.Reason;

/** Why a check doesn't hold. No text quotes a value, or an error that would name the cause. */
enum Shortfall {
    SILENT(Reason.DOWN),
    LEADERLESS(Reason.LEADERLESS),
    NO_MEMBER(Reason.NO_MEMBER),
    NO_KEY(Reason.MISSING),
    KEY_EXISTS(Reason.STILL_THERE),
    OTHER_VALUE("The value of %s isn't as the goal requires.", "%s 的值還不符合目標的要求。"),
    NO_API("Requests to the API server fail.", "對 API server 的請求失敗。"),
    NO_QUORUM("No member of etcd can serve requests.", "etcd 沒有任何 member 能處理請求。"),
    UNREADABLE("%s can't be read.", "無法讀取 %s。"),
    NO_ACCESS("The cluster's files don't give access to it.", "無法用 cluster 的檔案存取它。"),
    OTHER_CLUSTER(
            "This isn't the cluster that you were given. If its data is lost, `jarnetes challenge reset` starts over.",
            "這不是原本交給你的 cluster。如果資料已遺失，可用 `jarnetes challenge reset` 重新開始。"),
    UNKNOWN_KIND("The cluster has no resource type %s.", "cluster 中沒有 %s 這種資源。"),
    MISSING("%s doesn't exist.", "%s 不存在。"),
    TERMINATING("%s is being deleted.", "%s 正在刪除中。"),
    EXISTS("%s still exists.", "%s 仍然存在。"),
    REPLACED("%s isn't the original object.", "%s 不是原來的物件。"),
    CHANGED("%s doesn't have its original content.", "%s 的內容和原來的不同。"),
    DIFFERENT("In %s, the field %s isn't as the goal requires.", "%s 的欄位 %s 還不符合目標的要求。"),
    NOT_READY("%s isn't ready.", "%s 尚未就緒。"),
    READY_PODS("%s has too few ready Pods (%s).", "%s 就緒的 Pod 太少（%s 個）。"),
    ROLLING("The rollout of %s isn't complete.", "%s 的 rollout 尚未完成。"),
    STALE("Nothing keeps %s up to date.", "%s 的狀態沒有持續更新。"),
    NOT_SELECTED("%s wouldn't find new Pods of %s.", "%s 會找不到 %s 的新 Pod。"),
    COUNT("The number of matching %s is %s.", "符合條件的 %s 有 %s 個。"),
    FORBIDDEN("%s may not %s %s.", "%s 沒有權限 %s %s。"),
    ALLOWED("%s may %s %s.", "%s 有權限 %s %s。"),
    REFUSED("A new %s can't be created.", "無法建立新的 %s。"),
    ADMITTED("A %s that should be refused is accepted.", "應該被拒絕的 %s 被接受了。"),
    NO_WRITES("Writes fail.", "寫入失敗。"),
    NO_COMPACTION(
            "The API server can't compact etcd's history.", "API server 無法 compact etcd 的歷史。"),
    NEARLY_FULL("%s has little or no room for writes.", "%s 幾乎沒有可寫入的空間。"),
    MEMBERS("The number of etcd's members is %s.", "etcd 有 %s 個 member。"),
    WEAKENED("etcd isn't at full strength.", "etcd 還沒有完全恢復。"),
    NOT_VOTING("Not every member of etcd takes part in votes.", "etcd 有 member 沒有參與投票。"),
    DISAGREE("The members of etcd disagree.", "etcd 的 member 彼此不一致。"),
    DATABASE("The database of %s takes %s bytes.", "%s 的資料庫佔用 %s 位元組。"),
    NOT_WORKING("%s isn't working.", "%s 沒有正常運作。"),
    OUTDATED("%s doesn't run with the files that are on disk now.", "%s 使用的不是目前磁碟上的檔案。"),
    CREDENTIALS("The credentials of %s don't work.", "%s 的憑證無法使用。"),
    OTHER_USER("%s doesn't log in as its own user.", "%s 不是用自己的身分登入。"),
    OTHER_CA(
            "Clients with the original CA don't trust this cluster.",
            "使用原本 CA 的 client 不信任這個 cluster。"),
    NO_POD_ACCESS(
            "Pods wouldn't trust the API server, because its certificate lacks the name %s.",
            "API server 的憑證缺少 %s 這個名稱，所以 Pod 不會信任它。"),
    FORCED(
            "%s still has %s, which would drop the other members at its next restart.",
            "%s 仍然有 %s，下次重新啟動時會把其他 member 全部移除。"),
    NO_VALUES("Nothing is stored under %s.", "%s 底下沒有任何資料。"),
    NOT_ENCRYPTED(
            "Not everything under %s is encrypted as the goal requires.", "%s 底下還有資料沒有依照目標加密。"),
    NO_ENCRYPTION("The API server encrypts nothing.", "API server 沒有加密任何資料。"),
    OLD_KEY("The API server still has the old key.", "API server 仍持有舊的金鑰。"),
    NOT_YET("This isn't the case yet.", "目前還沒有達成。");

    private final String english;
    private final String chinese;

    Shortfall(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    Shortfall(Reason ofLessons) {
        this(ofLessons.in(Language.ENGLISH, "%s"), ofLessons.in(Language.CHINESE, "%s"));
    }

    Text text(Object... details) {
        return new Text(english.formatted(details), chinese.formatted(details));
    }

    /** Ends the check as false unless the condition holds. */
    void failUnless(boolean holds, Object... details) {
        if (!holds) {
            throw found(details);
        }
    }

    /** For a check that is known to be false. */
    Unmet found(Object... details) {
        return new Unmet(text(details), true);
    }

    /** For a check that can't be judged, so that its opposite doesn't hold either. */
    Unmet unknown(Object... details) {
        return new Unmet(text(details), false);
    }
}
