import { existsSync } from 'node:fs'
import { mkdir, readdir, rename, rm, symlink } from 'node:fs/promises'
import { basename, dirname, join, relative } from 'node:path'
import { WORKLOADS } from '../../check/maelstrom/answers.ts'
import { BadInput } from '../bad-input.ts'
import { makeFolder } from '../files.ts'
import { complain } from '../print.ts'

export const RECORDING = 'run.recording'

/** A folder named after the time, as in Maelstrom's store. Tests that start together get different ones. */
export async function newFolder(parent: string): Promise<string> {
  for (let time = Date.now(); ; time++) {
    const folder = join(parent, new Date(time).toISOString().replaceAll(/[-:]/g, ''))
    await makeFolder(dirname(folder), '--out')
    const code = await mkdir(folder).catch((error: NodeJS.ErrnoException) => error.code)
    if (code === undefined) return folder
    if (code !== 'EEXIST') throw new BadInput(`--out: “${folder}” cannot be written (${code})`)
  }
}

/** Points `latest` at a test's folder, both in the store and in the workload's folder, as Jepsen does. */
export async function linkLatest(folder: string): Promise<void> {
  for (const parent of [dirname(folder), dirname(dirname(folder))]) {
    const link = join(parent, 'latest')
    const fresh = join(parent, `.latest-${process.pid}-${basename(folder)}`)
    try {
      // Windows lets every user make a junction, but cannot rename one over another.
      await symlink(relative(parent, folder), fresh, 'junction')
      if (process.platform === 'win32') await rm(link, { force: true })
      await rename(fresh, link)
    } catch (error) {
      await rm(fresh, { force: true })
      complain(`“${link}” cannot be made a link to the test (${(error as NodeJS.ErrnoException).code}).`)
    }
  }
}

/** The recording of the test that began last. A store may lack the links. */
export async function lastRecording(store: string): Promise<string> {
  const tests = await Promise.all(
    WORKLOADS.map(async (workload) => {
      const names = await readdir(join(store, workload)).catch(() => [])
      return names.map((time) => ({ time, path: join(store, workload, time, RECORDING) }))
    }),
  )
  const last = tests
    .flat()
    .toSorted((a, b) => (a.time < b.time ? -1 : 1))
    .findLast(({ time, path }) => /^\d/.test(time) && existsSync(path))
  if (last !== undefined) return last.path
  throw new BadInput(
    `serve: expected a recorded test in “${store}”, found none; run a test, or name its folder with --out`,
  )
}
