import { escaped } from '../../base/formats/xml.ts'
import type { Checked, Failure, Unreadable } from './checked.ts'

interface Suite {
  name: string
  seconds: number
  cases: readonly Case[]
}

interface Case {
  /** JUnit's `classname`. */
  subject: string
  file: string
  title: string
  seconds?: number
  failure?: Pick<Failure, 'why' | 'told'> | undefined
  /** Why it could not be run. */
  error?: string
}

const READ = 'can be read'

/**
 * The results as JUnit XML: one suite per file, with one case per seed and one for parsing the file. Names do not
 * depend on the outcome, so that CI can track a case over time. JUnit XML has no standard; this is the subset that
 * Jenkins, GitLab and GitHub's reporters share (https://github.com/testmoapp/junitxml).
 */
export function junitXml(checked: readonly Checked[], unreadable: readonly Unreadable[], stopped?: string | null) {
  const suites = [...checked.map(suiteOf), ...unreadable.map((each) => errorSuite(each, READ))]
  // A partial report must not look like a pass.
  if (stopped) suites.push(errorSuite({ file: 'netsplit check', problem: stopped }, 'runs to its end'))
  return documentOf(suites)
}

/** A hunt as JUnit XML: a failed case for each violated property, or one case that passed. */
export function huntJunitXml(name: string, violated: readonly { monitor: string; seed: number; text: string }[]) {
  const cases = violated.map(({ monitor, seed, text }): Case => {
    return { subject: name, file: name, title: monitor, failure: { why: [text], told: [`seed ${seed}: ${text}`] } }
  })
  if (cases.length === 0) cases.push({ subject: name, file: name, title: 'nothing broke' })
  return documentOf([{ name: `hunt ${name}`, seconds: 0, cases }])
}

function suiteOf({ name, file, failed, seconds, took }: Checked): Suite {
  const failures = new Map(failed.map((failure) => [failure.seed, failure]))
  const cases = took.map((run): Case => {
    return { subject: name, file, title: `seed ${run.seed}`, seconds: run.seconds, failure: failures.get(run.seed) }
  })
  return { name, seconds, cases: [{ subject: name, file, title: READ }, ...cases] }
}

function errorSuite({ file, problem }: Unreadable, title: string): Suite {
  return { name: file, seconds: 0, cases: [{ subject: file, file, title, error: problem }] }
}

function documentOf(suites: readonly Suite[]): string {
  const seconds = suites.reduce((sum, suite) => sum + suite.seconds, 0)
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites ${totals({ name: 'netsplit', seconds, cases: suites.flatMap(({ cases }) => cases) })}>`,
    ...suites.flatMap((suite) => [`  <testsuite ${totals(suite)}>`, ...suite.cases.map(caseXml), '  </testsuite>']),
    '</testsuites>\n',
  ].join('\n')
}

function totals({ name, seconds, cases }: Suite): string {
  const failures = cases.filter(({ failure }) => failure !== undefined).length
  const errors = cases.filter(({ error }) => error !== undefined).length
  return `name="${escaped(name)}" tests="${cases.length}" failures="${failures}" errors="${errors}" time="${seconds.toFixed(3)}"`
}

function caseXml({ subject, file, title, seconds = 0, failure, error }: Case): string {
  const start = `    <testcase classname="${escaped(subject)}" name="${escaped(title)}" file="${escaped(file)}" time="${seconds.toFixed(3)}"`
  const around = (element: string): string => `${start}>\n      ${element}\n    </testcase>`
  if (error !== undefined) return around(`<error type="scenario" message="${attribute(error)}"/>`)
  if (failure === undefined) return `${start}/>`
  const message = attribute(failure.why[0] ?? 'failed')
  return around(`<failure type="expectation" message="${message}">${escaped(failure.told.join('\n'))}</failure>`)
}

/** XML parsers turn unescaped newlines in attributes into spaces. */
const attribute = (text: string): string => escaped(text).replaceAll('\n', '&#10;')
