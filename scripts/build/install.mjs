// `install.mjs [WORKSPACE…]`: installs the packages of the current folder and of these workspaces, unless they match the
// lock file. It must work without any package.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'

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

/** The folder in which Node finds a package that the one in `from` imports. */
function folderOf(locked, from, name) {
  const folder = posix.join(from, 'node_modules', name)
  return folder in locked || from === '.' ? folder : folderOf(locked, posix.dirname(from), name)
}

/** The folders of the packages that these projects need on this system, directly or not. */
function neededBy(locked, projects) {
  const folders = new Set(projects)
  for (const from of folders) {
    const { dependencies, devDependencies, optionalDependencies } = locked[from]
    for (const name of Object.keys({ ...dependencies, ...devDependencies, ...optionalDependencies })) {
      const folder = folderOf(locked, from, name)
      if (folder in locked && isNeeded(locked[folder])) folders.add(folder)
    }
  }
  return folders.difference(new Set(projects))
}

function reasonToInstall(projects) {
  if (!existsSync('node_modules')) return 'The packages are missing'
  // npm writes this file last. Other installers ignore npm's lock file, and do not write it.
  if (!existsSync('node_modules/.package-lock.json')) return 'The packages are not from a finished install by npm'
  const { packages } = read('package-lock.json')
  for (const folder of neededBy(packages, projects)) {
    const { version } = packages[folder]
    const name = folder.split('node_modules/').at(-1)
    const found = installedVersion(folder)
    if (found === undefined) return `The package ${name} is missing`
    if (found !== version) return `${name} is ${found}, but package-lock.json has ${version}`
  }
  return undefined
}

const workspaces = process.argv.slice(2)
const scope =
  workspaces.length === 0
    ? '--workspaces=false'
    : `--include-workspace-root ${workspaces.map((folder) => `--workspace=${folder}`).join(' ')}`

function install(command, reason) {
  if (reason === undefined) return
  console.error(`${reason}. Running npm ${command}…`)
  // Only a shell finds npm.cmd on Windows. The flags override NODE_ENV=production and npm's setting `omit`.
  const line = `npm ${command} --no-save --include=dev --include=optional ${scope}`
  if (spawnSync(line, { shell: true, stdio: 'inherit' }).status === 0) return
  console.error(`npm ${command} failed, so nothing was started. Fix the error above, and try again.`)
  process.exit(1)
}

install('ci', reasonToInstall(['']))
// Unlike `ci`, this keeps the builds and the other workspaces' packages.
install('install', reasonToInstall(workspaces))
