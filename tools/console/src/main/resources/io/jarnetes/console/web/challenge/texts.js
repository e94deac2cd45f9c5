export default /** @satisfies {Texts} */ ({
  "view.challenge": ["Challenge", "挑戰"],
  "challenge.connect": ["Connect a shell to this cluster:", "讓 shell 連上這個 cluster："],
  "challenge.goals": ["Goals", "目標"],
  "challenge.progress": ["{met} of {count} met", "已達成 {met} / {count}"],
  "challenge.met": ["Met", "已達成"],
  "challenge.unmet": ["Not met", "未達成"],
  "challenge.unknown": ["Unknown", "未知"],
  "challenge.preparing": ["The challenge is being set up…", "正在準備挑戰…"],
  "challenge.solved": ["Solved!", "挑戰成功！"],
  "challenge.next": [
    "For the next challenge, type in your shell:",
    "在 shell 輸入以下指令，開始下一個挑戰：",
  ],
  "challenge.compare": ["The cause, and one way to repair it", "原因，以及一種修法"],
  "challenge.hints": ["Hints", "提示"],
  "challenge.hint": ["Hint {number}", "提示 {number}"],
  "challenge.reveal": ["Show hint {number} of {count}", "顯示提示 {number}（共 {count} 個）"],
  "challenge.stuck": [
    "That was the last hint. To see the solution:",
    "提示已經用完。若要查看解答：",
  ],
  "challenge.readOnly": [
    "This console is read-only. Ask for hints in the terminal.",
    "這個主控台是唯讀的，請在終端機取得提示。",
  ],
  "challenge.symptoms": ["Symptoms", "症狀"],
  "challenge.noMend": [
    "Off in a challenge: the repair is your task.",
    "挑戰期間停用：修復是你的任務。",
  ],
  "challenge.no-quorum": [
    "etcd has no quorum, so nobody can write.",
    "etcd 沒有 quorum，因此無法寫入。",
  ],
  "challenge.away": [
    "etcd can't be read, so this is the last known state.",
    "無法讀取 etcd，這是最後已知的狀態。",
  ],
  "challenge.gone": [
    "The challenge isn't running. Start the next one, or continue this one with:",
    "挑戰沒有在執行。請開始下一個挑戰，或用這個指令繼續：",
  ],
  "challenge.locked": [
    "The challenge's console has a new address. This command prints it:",
    "挑戰的主控台有了新的網址。這個指令會印出網址：",
  ],
});
