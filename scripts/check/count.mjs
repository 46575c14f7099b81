import { existsSync, readFileSync } from 'node:fs'
import { relative } from 'node:path'

/** Adds up the reports of Vitest and Playwright, and names the failures. A report that is missing is one. */
export function count(files) {
  const total = { passed: 0, failed: [], skipped: 0 }
  for (const file of files) add(total, file)
  return total
}

/** A line for each of the test files that took longest. Tests run side by side, so these add up to more than the whole. */
export function slowestFiles(files, most) {
  return files
    .filter((file) => existsSync(file))
    .map((file) => JSON.parse(readFileSync(file, 'utf8')))
    .flatMap(({ suites = [], testResults = [] }) => [
      ...suites.map((suite) => ({ name: `e2e/${suite.file}`, ms: durationOf(suite) })),
      ...testResults.map(({ name, startTime, endTime }) => ({ name: relative('.', name), ms: endTime - startTime })),
    ])
    .toSorted((a, b) => b.ms - a.ms)
    .slice(0, most)
    .map(({ name, ms }) => `${String(Math.round(ms / 1000)).padStart(5)} s  ${name}`)
}

function durationOf({ specs, suites = [] }) {
  const own = specs.flatMap(({ tests }) => tests).flatMap(({ results }) => results.map(({ duration }) => duration))
  return [...own, ...suites.map(durationOf)].reduce((sum, ms) => sum + ms, 0)
}

function add(total, file) {
  let report
  try {
    report = JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    total.failed.push(`no report: ${file}`)
    return
  }
  const { stats } = report
  total.passed += stats ? stats.expected : report.numPassedTests
  total.failed.push(...(stats ? report.suites.flatMap(failedPageTests) : report.testResults.flatMap(failedUnitTests)))
  total.skipped += stats ? stats.skipped : report.numPendingTests + report.numTodoTests
}

const firstLine = (text = '') => text.split('\n')[0]

function failedUnitTests({ name, assertionResults }) {
  return assertionResults
    .filter(({ status }) => status === 'failed')
    .map(({ fullName, failureMessages }) => `${relative('.', name)} › ${fullName}: ${firstLine(failureMessages[0])}`)
}

function failedPageTests({ specs, suites = [] }) {
  const own = specs.flatMap(({ file, title, tests }) =>
    tests
      .filter(({ status }) => status === 'unexpected' || status === 'flaky')
      .map(({ results }) => `e2e/${file} › ${title}: ${firstLine(results[0]?.error?.message)}`),
  )
  return [...own, ...suites.flatMap(failedPageTests)]
}
