import { hintsZhCN } from '../../../api/checked-run/zh-CN/handler-hints.ts';
import { findingInChinese } from '../../../api/checked-run/zh-CN/findings.ts';
import { checkedRules, damageTitles, figure2Rules } from '../../../api/checked-run/rules.ts';
import { damagesZhCN, limitTitleZhCN, rulesZhCN } from '../../../api/checked-run/zh-CN/rules.ts';
import { sceneTitlesZhCN } from '../../../api/checked-run/zh-CN/scenes.ts';
import type { ReportStrings } from './en.ts';

export const reportZhCN: ReportStrings = {
  finding: findingInChinese,
  wrote: (file, command) => `已写出 ${file}。请补全其中的处理函数，然后运行：${command}`,
  playing: '请在这台电脑的浏览器里打开这个地址，手动操作你的 Raft。按 Ctrl+C 结束。',
  playingScenes: '正在运行预设场景…',
  running: (run, runs) => `第 ${run} 次运行，共 ${runs} 次`,
  shrinking: '正在寻找能显示损害的简短运行…',
  passed: (runs) => `通过了 ${runs} 次运行`,
  failedInRun: (run) => `未通过：第 ${run} 次运行`,
  failedInScene: (scene) => `未通过：场景“${sceneTitlesZhCN[scene]}”`,
  foundEarly: (finding) => `后面阶段的一个场景发现了问题，报告随后给出。${finding}`,
  earlierStagesFollow: '接下来是之前各阶段的随机运行。按 Ctrl+C 可以跳过。',
  advice: (text) => `建议：${text}`,
  noFault: (seed) => `用种子 ${seed} 没有发现问题。`,
  skipStages: (stage, seed) => `要跳过之前的阶段，请加上 --stage ${stage}。这次的种子是 ${seed}。`,
  continueByHand: '要手动继续这次运行，请加上 --play，再选择“打开失败的运行”。',
  seeInLab: (command) => `在练习页查看这次运行：${command}`,
  link: (link) => `这次运行的链接：${link}`,
  notSaved: (reason) => `这次运行没有保存。请用 --out 指定另一个文件。${reason}`,
  servers: (names) =>
    `服务器：${names.map((name, id) => `${name} 是 ${id}`).join('，')}。每行显示一个服务器处理事件之后的状态。没有列出的消息都丢失了。`,
  brokenRule: (rule, step) =>
    `第 ${step} 步违反了${rule in figure2Rules ? '图 2 的' : ''}规则：${checkedRules[rule].title}`,
  theRule: (rule) => `规则：${rulesZhCN[rule].text}`,
  hints: hintsZhCN,
  hintAt: (step, hint) => `第 ${step} 步的提示：${hint}`,
  noDamage: '还没有哪次运行因此出现损害，但这条规则仍然必须遵守。',
  limit: (step) => `第 ${step} 步：${limitTitleZhCN}`,
  programError: (step) => `第 ${step} 步程序出错`,
  damage: (kind, step) => `第 ${step} 步出现损害：${damageTitles[kind]}（${damagesZhCN[kind].title}）`,
  severalRules: (rules, hasDamage) =>
    `这次运行违反了 ${rules} 条规则。${hasDamage ? '损害不一定与每一条都有关。' : ''}`,
  correctFirst: '一条可能由另一条引起，所以请先修好列出的第一条，再重新检查。',
  differs: (step) => `这次运行无法重现：新进程在第 ${step} 步给出了不同的输出。`,
  beRepeatable: '不要使用时钟、随机数或线程，也不要保留启动之前的状态。',
  alsoBroken: (title, text) => `还违反了：${title}。${text}`,
  lastErrors: (lines) => `stderr 的最后内容：${lines}`,
  table: {
    header: ['步骤', '服务器', '事件', '角色', '任期', '投票', '提交', '日志中的任期'],
    roles: { follower: '跟随者', candidate: '候选者', leader: '领导者' },
    comma: '，',
    starts: '启动',
    restarts: '崩溃后重启',
    noAnswer: '没有输出',
    calm: (names) => `从这里起，${names.join('、')} 之间的消息不再丢失。`,
    gap: '…（文件里有全部步骤）',
    omitted: (steps) => `…还有 ${steps} 步`,
    says: (answer) => `响应：${answer}`,
    yes: '同意',
    no: '拒绝',
    term: (term) => `任期 ${term}`,
    restores: (index) => `恢复到 ${index}`,
    applies: (indexes) => `应用 ${indexes}`,
    range: (first, last) => `${first} 到 ${last}`,
    responds: (client, value) => `向客户端 ${client} 答复 "${value}"`,
    command: (command) => `命令 "${command}"`,
    upTo: (event, index) => `${event} 到 ${index} 为止`,
    after: (entries, index) => `${entries} 接在 ${index} 之后`,
    call: (client, number, call) => `客户端 ${client} 的第 ${number} 次调用：${call}`,
    message: (message, from, step) => `${message}，来自 ${from}（第 ${step} 步）`,
  },
};
