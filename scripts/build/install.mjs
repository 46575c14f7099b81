// Runs `npm ci` in the current folder, unless its packages match the lock file. It must work without any package.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'

const read = (path) => JSON.parse(readFileSync(path, 'utf8'))

function installedVersion(folder) {
  try {
    return read(`${folder}/package.json`).version
  } catch {
    return undefined
  }
}

/** The C library of Linux, by npm's name for it. */
const LIBC = process.platform === 'linux' && (process.report.getReport().header.glibcVersionRuntime ? 'glibc' : 'musl')

/** A tool lists its native code for every system as optional, but fails without that for this one. */
const isNeeded = ({ optional, os, cpu, libc }) =>
  !optional || (os?.includes(process.platform) && cpu?.includes(process.arch) && (libc?.includes(LIBC) ?? true))

function reasonToInstall() {
  if (!existsSync('node_modules')) return 'The packages are missing'
  // npm writes this file last. Other installers ignore npm's lock file, and do not write it.
  if (!existsSync('node_modules/.package-lock.json')) return 'The packages are not from a finished install by npm'
  for (const [folder, locked] of Object.entries(read('package-lock.json').packages)) {
    if (folder === '') continue
    const { version } = locked
    const name = folder.split('node_modules/').at(-1)
    const found = installedVersion(folder)
    if (found === undefined && isNeeded(locked)) return `The package ${name} is missing`
    if (found !== undefined && found !== version) return `${name} is ${found}, but package-lock.json has ${version}`
  }
  return undefined
}

const reason = reasonToInstall()
if (reason !== undefined) {
  console.error(`${reason}. Running npm ci…`)
  // Only a shell finds npm.cmd on Windows. The flags override NODE_ENV=production and npm's setting `omit`.
  if (spawnSync('npm ci --include=dev --include=optional', { shell: true, stdio: 'inherit' }).status !== 0) {
    console.error('npm ci failed, so nothing was started. Fix the error above, and try again.')
    process.exit(1)
  }
}
