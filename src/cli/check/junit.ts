import type { Checked, Failure, Unreadable } from './checked.ts'

/**
 * The results as JUnit XML: one suite per file, with one case per seed and one for parsing the file. Names do not
 * depend on the outcome, so that CI can track a case over time. JUnit XML has no standard; this is the subset that
 * Jenkins, GitLab and GitHub's reporters share (https://github.com/testmoapp/junitxml).
 */
export function junitXml(
  checked: readonly Checked[],
  unreadable: readonly Unreadable[],
  stopped: string | null = null,
): string {
  const suites = [...checked.map(suiteOf), ...unreadable.map((each) => errorSuite(each, READ))]
  // A partial report must not look like a pass.
  if (stopped !== null) suites.push(errorSuite({ file: 'netsplit check', problem: stopped }, 'runs to its end'))
  return documentOf(
    suites,
    checked.reduce((all, { seconds }) => all + seconds, 0),
  )
}

/** A hunt as JUnit XML: a failed case for each violated property, or one case that passed. */
export function huntJunitXml(
  name: string,
  violated: readonly { monitor: string; seed: number; text: string }[],
): string {
  const count = { tests: Math.max(1, violated.length), failures: violated.length, errors: 0 }
  const cases = violated.flatMap(({ monitor, seed, text }) =>
    caseLines(name, name, escaped(monitor), 0, { why: [text], told: [`seed ${seed}: ${text}`] }),
  )
  const head = `  <testsuite name="hunt ${escaped(name)}"${counts(count)} time="0.000">`
  const lines = [head, ...(cases.length > 0 ? cases : caseLines(name, name, 'nothing broke', 0)), '  </testsuite>']
  return documentOf([{ ...count, lines }], 0)
}

function documentOf(suites: readonly Suite[], time: number): string {
  const total = { tests: sum(suites, 'tests'), failures: sum(suites, 'failures'), errors: sum(suites, 'errors') }
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites name="netsplit"${counts(total)} time="${time.toFixed(3)}">`,
    ...suites.flatMap(({ lines }) => lines),
    '</testsuites>',
    '',
  ].join('\n')
}

interface Counts {
  tests: number
  failures: number
  errors: number
}

interface Suite extends Counts {
  lines: string[]
}

function suiteOf({ name, file, runs, failed, seconds, took }: Checked): Suite {
  const count = { tests: runs + 1, failures: failed.length, errors: 0 }
  const failures = new Map(failed.map((failure) => [failure.seed, failure]))
  const cases = took.flatMap((run) => caseLines(name, file, `seed ${run.seed}`, run.seconds, failures.get(run.seed)))
  const head = `  <testsuite name="${escaped(name)}"${counts(count)} time="${seconds.toFixed(3)}">`
  return { ...count, lines: [head, ...caseLines(name, file, READ, 0), ...cases, '  </testsuite>'] }
}

const READ = 'can be read'

function caseLines(
  name: string,
  file: string,
  title: string,
  seconds: number,
  failure?: Pick<Failure, 'why' | 'told'>,
): string[] {
  const place = `classname="${escaped(name)}" name="${title}" file="${escaped(file)}" time="${seconds.toFixed(3)}"`
  if (failure === undefined) return [`    <testcase ${place}/>`]
  const { why, told } = failure
  return [
    `    <testcase ${place}>`,
    `      <failure type="expectation" message="${attribute(why[0] ?? 'failed')}">${escaped(told.join('\n'))}</failure>`,
    '    </testcase>',
  ]
}

function errorSuite({ file, problem }: Unreadable, title: string): Suite {
  const count = { tests: 1, failures: 0, errors: 1 }
  const lines = [
    `  <testsuite name="${escaped(file)}"${counts(count)} time="0.000">`,
    `    <testcase classname="${escaped(file)}" name="${title}" file="${escaped(file)}" time="0.000">`,
    `      <error type="scenario" message="${attribute(problem)}"/>`,
    '    </testcase>',
    '  </testsuite>',
  ]
  return { ...count, lines }
}

const counts = ({ tests, failures, errors }: Counts): string =>
  ` tests="${tests}" failures="${failures}" errors="${errors}"`

const sum = (suites: readonly Suite[], key: keyof Counts): number => suites.reduce((all, suite) => all + suite[key], 0)

/** XML parsers turn unescaped newlines in attributes into spaces. */
const attribute = (text: string): string => escaped(text).replaceAll('\n', '&#10;')

/** Escapes an attribute or text. Drops characters that XML 1.0 forbids (most control characters). */
const escaped = (text: string): string =>
  text
    // oxlint-disable-next-line no-control-regex -- the characters that section 2.2 of XML 1.0 forbids
    .replaceAll(/[\u0000-\u0008\u000B\u000C\u000E-\u001F\uFFFE\uFFFF]/g, '')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
