export default /** @satisfies {Texts} */ ({
  introduction: ["Before you begin", "開始之前"],
  nextLesson: ["Next: {title}", "下一課：{title}"],
  check: ["Check this step", "檢查這個步驟"],
  checking: ["Looking at the cluster…", "正在查看 cluster…"],
  holds: ["Done", "完成"],
  notYet: ["Not yet", "還沒完成"],
  heldBefore: ["Passed earlier", "先前已通過"],
  noChecks: [
    "This console shows a snapshot. To take a lesson, open the console of a running cluster.",
    "這個主控台顯示的是快照。要上課，請開啟執行中 cluster 的主控台。",
  ],
  dockerOnly: ["With Docker Compose", "使用 Docker Compose"],
});
