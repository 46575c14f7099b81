/** One command of the command line. Its code loads when it is called. */
export interface CommandEntry {
  name: string
  /** The arguments, as the help shows them. */
  takes: string
  summary: string
  /** More for the command's own help. */
  details?: string
  /** Flags such as `--seeds <A..B>`, with their help. `--max-steps` reaches the command as `maxSteps`. */
  options: Readonly<Record<string, string>>
  examples: readonly string[]
  /** The command returns its exit code. */
  load(): Promise<(args: readonly string[], options: never) => number | Promise<number>>
}

/** A command's options as they were typed: those with a value, and the switches. */
export type Given<Valued extends string, Switch extends string = never> = {
  [Name in Valued | Switch]?: (Name extends Valued ? string : boolean) | undefined
}

const JSON_OUTPUT = { '--json': 'print JSON' }
const STRICT = { '--strict': 'fail an expectation that had nothing to check, instead of warning' }
const JOBS = { '--jobs <N>': 'the number of processes; one for each core by default' }
const PORT = { '--port <N>': 'the port of the page; 4173 by default' }
const EXERCISE = { '--exercise <NAME>': 'for a program (.js): a built-in exercise or an exercise file' }
const PROGRAM = { ...EXERCISE, '--trust': 'run the program without the sandbox: faster, and with all your rights' }
const JUNIT = { '--junit <FILE>': 'write JUnit XML for build servers' }
const GITHUB = { '--github': 'print annotations for GitHub; always on in GitHub Actions' }
const CSV = { '--csv <FILE>': 'write the marks for a spreadsheet' }
const SHARDS = {
  '--shard <I/N>': 'do only part I of N, so that N machines share the work',
  '--report <FILE>': 'write a report for merge-reports',
}
export const SCENARIOS =
  'A scenario is a .json, .yaml or .yml file (docs/SCENARIO.md), the name of a built-in one such as raft/leader-crash, or - for standard input.'

export const COMMANDS: readonly CommandEntry[] = [
  {
    name: 'run',
    takes: 'FILE...',
    summary: 'run scenarios, saved runs, SQL or a program, and tell the story',
    details: SCENARIOS,
    options: {
      '--seed <S>': 'use this seed instead of the file’s',
      '--config <FILE>': 'use the settings of a real system, such as Kafka’s server.properties',
      '--input <FILE>': 'for the dataflow lab: count the words of this text',
      '--level <LEVEL>': 'for SQL: replace the isolation levels that the file names',
      '--explain': 'also print each rule that a server tested, with its values',
      '--only <TEST>': 'for a program: the test to run; the first by default',
      ...STRICT,
      ...PROGRAM,
      ...JSON_OUTPUT,
    },
    examples: ['raft/leader-crash --seed 7', 'write-skew.sql --level serializable', 'echo.js --exercise echo'],
    load: async () => (await import('./run.ts')).runCommand,
  },
  {
    name: 'check',
    takes: 'FOLDER...',
    summary: 'check scenarios or a program over many seeds',
    details: `Takes folders, files, or a lab’s name for all its scenarios. ${SCENARIOS}`,
    options: {
      '--seeds <A..B>': 'run each seed from A to B instead of the file’s own',
      '--seed <S>': 'run this one seed',
      '--max-failures <N>': 'stop after N failed runs',
      '--watch': 'check again whenever a file changes',
      ...STRICT,
      ...JOBS,
      ...SHARDS,
      ...PROGRAM,
      ...JUNIT,
      ...GITHUB,
      ...JSON_OUTPUT,
    },
    examples: ['raft --seeds 1..200', 'scenarios --watch', 'broadcast.js --exercise broadcast'],
    load: async () => (await import('./check/command.ts')).checkCommand,
  },
  {
    name: 'survey',
    takes: 'NAME|SCENARIO',
    summary: 'measure many runs, and compare the values of a setting',
    details: `A named survey starts from the sandbox of its lab (docs/SURVEY.md). After raft/sites or ring/sites, a scenario gives the plan. ${SCENARIOS}`,
    options: {
      '--vary <SETTING=A,B>': 'a row for each value; if repeated, for each combination',
      '--compare <NAME>': 'instead of --vary: one of the survey’s own comparisons; its first by default',
      '--set <SETTING=A>': 'change a setting in all rows, or take a preset: preset=lan; may be repeated',
      '--seeds <A..B>': 'the seeds of each row; 1..100 by default, 1..20 for sites',
      '--metric <NAME>': 'for a scenario: what to measure',
      '--all-failures': 'for sites: also fail each cable and each server',
      '--csv <FILE>': 'write a line for each run',
      ...JOBS,
      ...JSON_OUTPUT,
    },
    examples: [
      'gossip/rounds --vary gossipNodes=1,2,4 --seeds 1..100',
      'raft/failover --compare loss --csv failover.csv',
      'raft/leader-crash --metric messages --vary servers=5,7',
      'raft/sites --set leaderIn=Virginia',
    ],
    load: async () => (await import('./survey/command.ts')).surveyCommand,
  },
  {
    name: 'hunt',
    takes: 'LAB|PROGRAM',
    summary: 'run under random faults, and shrink what breaks to a scenario',
    details: 'docs/HUNT.md explains the profiles and the result.',
    options: {
      '--seeds <A..B>': 'the seeds; 1..1000 by default',
      '--time <TIME>': 'hunt for this long, such as 30s, 10m or 2h',
      '--faults <PROFILE>': 'the kinds of faults; swarm by default',
      '--mistake <NAME>': 'switch on one of the lab’s mistakes',
      '--out <FOLDER>': 'write the scenarios there; the same command then continues after Ctrl-C',
      ...JOBS,
      ...SHARDS,
      ...PROGRAM,
      ...JUNIT,
      ...JSON_OUTPUT,
    },
    examples: ['raft --mistake dirtyReads', 'ring --time 10m --out found'],
    load: async () => (await import('./hunt/command.ts')).huntCommand,
  },
  {
    name: 'search',
    takes: 'LAB|SCENARIO|PROGRAM',
    summary: 'try every order of events in a small cluster',
    details:
      'A lab gets a small cluster with its own bounds, a program without bounds is searched in stages, and a scenario is searched from its end. Exit codes: 0 no violation, 1 a violation, 3 not finished; with --goal, 0 reached and 1 unreachable. docs/HUNT.md explains the verdicts.',
    options: {
      '--crashes <N>': 'at most N servers crash; each may restart',
      '--drops <N>': 'at most N messages are lost',
      '--duplicates <N>': 'at most N messages are duplicated',
      '--timeouts <N>': 'at most N timers run out',
      '--requests <N>': 'clients make at most N requests',
      '--mistake <NAME>': 'switch on one of the lab’s mistakes',
      '--goal <CONDITION>': 'look for a state in which this holds, instead of a violation',
      '--from <CONDITION>': 'first reach a state in which this holds, and search on from there',
      '--stuck': 'also report a state in which a request is open and nothing can happen',
      '--invariant <FUNCTION>': 'for a program: a function over the servers’ states, or a file (.js) with one',
      '--servers <N>': 'the size of the small cluster',
      '--max-states <N>': 'give up after this many states',
      '--time <TIME>': 'give up after this long, such as 30s, 10m or 2h',
      '--out <FILE>': 'write the run that was found as a scenario (.json)',
      ...PROGRAM,
      ...JSON_OUTPUT,
    },
    examples: [
      'paxos',
      'raft --mistake voteTwice --out two-leaders.json',
      'paxos --goal "a value is chosen"',
      'broadcast.js --exercise broadcast --drops 1',
    ],
    load: async () => (await import('./search/command.ts')).searchCommand,
  },
  {
    name: 'practice',
    takes: 'KIND...',
    summary: 'generate practice questions, or export them for Moodle, Canvas or paper',
    details:
      'A kind, difficulty, question version and seed give the same question in every release (docs/PRACTICE.md).',
    options: {
      '--list': 'list the kinds',
      '--seed <S>': 'the first seed; 1 by default',
      '--difficulty <LEVEL>': 'easy, hard, or medium by default',
      '--question-version <N>': 'the version of the kind; 1 by default',
      '--count <N>': 'different questions of each kind; 1 by default, and at most 1000 in all',
      '--format <NAME>': 'moodle, qti or pdf; by default from the ending .xml, .zip or .pdf',
      '--out <FILE>': 'the file to write',
      '--versions <N>': 'for a PDF: sheets A, B, … with different questions; 1 by default, and at most 26',
      '--key <FILE>': 'for a PDF: the file of the key; by default NAME-key.pdf beside it',
      '--title <TEXT>': 'the title of the export',
      '--note <TEXT>': 'your words to the students',
      ...JSON_OUTPUT,
    },
    examples: [
      '--list',
      'raft-election --seed 7 --json',
      'raft-commit vector-clocks --count 50 --format moodle --out bank.xml',
    ],
    load: async () => (await import('./practice/command.ts')).practiceCommand,
  },
  {
    name: 'grade',
    takes: 'FOLDER',
    summary: 'mark a folder or a zip of hand-ins',
    details: 'Runs every hand-in again, programs in the sandbox. docs/TEACHING.md describes assignments.',
    options: {
      '--assignment <FILE>':
        'your copy of the assignment or of its course; by default the tasks that the hand-ins name',
      '--exercise <NAME>': 'for programs (.js) without a hand-in: a built-in exercise or an exercise file',
      '--seeds <A..B>': 'the seeds of each test; derived from the task and the program’s text by default',
      '--feedback <FOLDER>': 'write a page for each student there, with the marks and worked answers',
      ...CSV,
      ...JOBS,
      ...SHARDS,
      ...JSON_OUTPUT,
    },
    examples: ['hand-ins.zip --assignment week-3-teacher-copy.json --csv marks.csv', 'programs --exercise broadcast'],
    load: async () => (await import('./grade/command.ts')).gradeCommand,
  },
  {
    name: 'site',
    takes: 'COURSE',
    summary: 'write a static site that opens on your own course',
    details:
      'The site has no speaker notes. A new assignment with questions gets a secret, which is written into your file. docs/TEACHING.md describes courses.',
    options: { '--out <FOLDER>': 'the folder to write: an empty one, or an earlier site' },
    examples: ['course.yaml --out site'],
    load: async () => (await import('./site/command.ts')).siteCommand,
  },
  {
    name: 'merge-reports',
    takes: 'FOLDER',
    summary: 'combine the reports of shards into one result',
    details: 'Reads every .json file below the folder. docs/HUNT.md has examples for build servers and clusters.',
    options: { '--out <FOLDER>': 'for a hunt: write the scenarios there', ...CSV, ...JUNIT, ...GITHUB, ...JSON_OUTPUT },
    examples: ['reports --junit junit.xml'],
    load: async () => (await import('./shards/merge.ts')).mergeCommand,
  },
  {
    name: 'history',
    takes: 'FILE',
    summary: 'judge a history of operations or transactions from another system',
    details:
      'Reads Jepsen’s log, history.edn, Elle’s formats, JSON, and rows such as “P1: W(x)1 R(x)2” (docs/JUDGING-HISTORIES.md).',
    options: {
      '--model <NAME>': 'register, cas-register, key-value or mutex',
      '--initial <VALUE>':
        'what each key held first, unless it was nil, 0 or empty. For transactions also a map: {x 10, y 20}',
      '--max-steps <N>': 'give up after this many steps of the search',
      '--level <LEVEL>':
        'for transactions: the isolation level; serializable by default. For rows: linearizable, sequential or causal',
      ...JSON_OUTPUT,
    },
    examples: ['history.edn --model cas-register'],
    load: async () => (await import('./history/command.ts')).historyCommand,
  },
  {
    name: 'render',
    takes: 'SCENARIO',
    summary: 'save a scenario as a picture, an animated image or a video',
    details: `Needs @playwright/test and a browser. Times are simulated. ${SCENARIOS}`,
    options: {
      '--out <FILE>': 'a file ending in .png, .gif, .webm or .mp4',
      '--from <TIME>': 'the first instant, such as 200ms; the start by default',
      '--to <TIME>': 'the last instant, and that of a picture; the scenario’s pause or end by default',
      '--speed <X>': 'simulated seconds per second; the scenario’s by default',
      '--caption <TEXT>': 'your own words instead of the run’s captions',
      '--no-caption': 'only the stage',
    },
    examples: ['raft/intro --out raft.mp4', 'kafka/intro --out kafka.gif --from 500ms --to 2s --speed 0.2'],
    load: async () => (await import('./render/command.ts')).renderCommand,
  },
  {
    name: 'slides',
    takes: 'LESSON',
    summary: 'save a story or lesson as slides for PowerPoint, Keynote or Google Slides, or as a PDF',
    details: `Needs @playwright/test and a browser. docs/EMBED.md describes the slides. ${SCENARIOS}`,
    options: {
      '--out <FILE>': 'a file ending in .pptx or .pdf',
      '--url <ADDRESS>': 'where you host Netsplit; each slide then links to its moment there',
      '--theme <NAME>': 'night, or paper by default',
      '--no-notes': 'leave out the speaker’s notes, as for a handout',
    },
    examples: ['raft/elections --out elections.pptx', 'my-lesson.yaml --out handout.pdf --no-notes'],
    load: async () => (await import('./render/slides.ts')).slidesCommand,
  },
  {
    name: 'serve',
    takes: '[FILE | raft --http]',
    summary: 'serve the page on this machine, or a Raft cluster for curl',
    details:
      'FILE is a saved run or a scenario; it opens in your browser, on any free port. The browser keeps work for each port apart, so give --port to find yours again. src/labs/raft/HTTP.md describes the requests.',
    options: {
      ...PORT,
      '--seed <S>': 'for a scenario: use this seed instead of the file’s',
      '--at <TIME>': 'for a scenario: open it at this instant, such as 1.5s',
      '--http': 'run a Raft cluster in real time, with an HTTP port for each server',
      '--http-ports <A,B,C>': 'the servers’ ports; 8180,8280,8380 by default',
      '--save <FILE>': 'save the cluster’s run when it ends',
    },
    examples: ['--port 8080', 'raft/leader-crash --at 1s', 'raft --http'],
    load: async () => (await import('./serve.ts')).serveCommand,
  },
  {
    name: 'dev',
    takes: 'PROGRAM',
    summary: 'serve the page, and run your program again after each save',
    options: { ...EXERCISE, ...PORT },
    examples: ['broadcast.js --exercise broadcast'],
    load: async () => (await import('./program/dev.ts')).devCommand,
  },
  {
    name: 'maelstrom',
    takes: '[test] --bin FILE',
    summary: 'test a program written for Maelstrom or Gossip Glomers, in any language',
    details:
      'Words after -- go to the program. It runs with all your rights. “maelstrom serve” shows the last test on the page. src/labs/maelstrom/TESTING.md has the details.',
    options: {
      '--bin <FILE>': 'the program that runs a node',
      '-w, --workload <NAME>':
        'echo, unique-ids, broadcast, g-set, g-counter, pn-counter, kafka, txn-rw-register, txn-list-append, or lin-kv by default',
      '--node-count <N>': 'run the nodes n0, n1 and so on',
      '--nodes <NAMES>': 'without --node-count: the nodes; n1,n2,n3,n4,n5 by default',
      '-n, --node <NAME>': 'one more node, as in --nodes; may be repeated',
      '--concurrency <N>': 'the clients, such as 4, or 2n for two at each node; 1n by default, 2n for lin-kv',
      '--time-limit <S>': 'how many seconds the clients work; 60 by default',
      '--test-count <N>': 'run up to N tests, until one does not pass',
      '--rate <N>': 'operations a second of all clients together; 5 by default',
      '--latency <MS>': 'the mean latency between servers; 0 by default',
      '--latency-dist <NAME>': 'uniform, exponential, or constant by default',
      '--nemesis <FAULTS>': 'any of partition, one-way, kill and pause, separated by commas',
      '--nemesis-interval <S>': 'the mean seconds between a fault and its healing; 10 by default',
      '--topology <NAME>': 'for broadcast: line, total, tree, tree2, tree3, tree4, or grid by default',
      '--availability <SHARE>': 'the share of requests that must succeed, or total',
      '--consistency-models <LEVELS>': 'for transactions: the isolation levels; strict-serializable by default',
      '--key-count <N>': 'the keys in use at a time; 10 by default, 4 for kafka',
      '--max-txn-length <N>': 'the most steps of a transaction; 4 by default',
      '--max-writes-per-key <N>': 'replace a key after this many writes; 16 by default',
      '--log-stderr': 'print the nodes’ logs',
      '--log-net-send': 'print each message when it is sent',
      '--log-net-recv': 'print each message when it arrives',
      '--recovery-time <S>': 'the seconds between healing and the final reads; 10 by default',
      '--seed <S>': 'the seed of clients, network and faults; random by default',
      '--out <FOLDER>': 'write the recording, the logs and the history below it; store by default',
      '--open': 'show the recording on the page, at the first wrong answer',
      '--port <N>': 'the port of that page; a free one by default',
      ...JSON_OUTPUT,
    },
    examples: [
      'test -w echo --bin ./echo --node-count 1 --time-limit 10',
      '-w broadcast --bin ./broadcast.py --node-count 5 --time-limit 20 --rate 10 --nemesis partition --open',
      'serve',
    ],
    load: async () => (await import('./maelstrom/command.ts')).maelstromCommand,
  },
  {
    name: 'labs',
    takes: '[LAB]',
    summary: 'list the labs with their scenarios, settings, monitors and verbs',
    options: JSON_OUTPUT,
    examples: ['raft'],
    load: async () => (await import('./labs.ts')).labsCommand,
  },
  {
    name: 'proto',
    takes: 'LAB',
    summary: 'print the .proto file of a lab’s messages',
    details: 'Its outer message is Envelope (docs/WIRE.md).',
    options: {},
    examples: ['raft > raft.proto'],
    load: async () => (await import('./proto/command.ts')).protoCommand,
  },
  {
    name: 'console',
    takes: 'LAB',
    summary: 'type the real system’s commands into a simulated cluster',
    details: 'For zookeeper, these are the commands of zkCli.sh. Reads the keyboard or a pipe; quit or Ctrl-D ends it.',
    options: { '--config <FILE>': 'use the settings of the real system, such as a zoo.cfg' },
    examples: ['zookeeper', 'zookeeper --config zoo.cfg < session.txt'],
    load: async () => (await import('./console/command.ts')).consoleCommand,
  },
  {
    name: 'figures',
    takes: '',
    summary: 'measure published figures of the protocols, and print both',
    options: {
      '--lab <LAB>': 'only this lab',
      '--only <ID>': 'only this experiment',
      '--short': 'fewer trials',
      '--seed <S>': 'the first seed; 1 by default',
      ...JOBS,
      ...JSON_OUTPUT,
    },
    examples: ['--lab raft --short'],
    load: async () => (await import('./figures/command.ts')).figuresCommand,
  },
  {
    name: 'bench',
    takes: '',
    summary: 'measure how fast the engines are on this machine',
    options: { '--only <PARTS>': 'only these parts, separated by commas', ...JSON_OUTPUT },
    examples: ['--json'],
    load: async () => (await import('./bench.ts')).benchCommand,
  },
]
