import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { xSync } from 'tinyexec'
import { afterAll, beforeAll, expect, it } from 'vitest'

const cwd = mkdtempSync(join(tmpdir(), 'netsplit install '))
const env = { NODE_ENV: 'production', npm_config_offline: 'true', npm_config_audit: 'false' }
const run = (program: string, ...args: string[]) => xSync(program, args, { nodeOptions: { cwd, env } })
const install = (...workspaces: string[]) =>
  run(process.execPath, join(import.meta.dirname, 'install.mjs'), ...workspaces)
const write = (path: string, value: object) => writeFileSync(join(cwd, path), JSON.stringify(value))
const remove = (path: string) => rmSync(join(cwd, path), { recursive: true, force: true })
const TOOL = 'node_modules/tool/package.json'

beforeAll(() => {
  const systems = {
    tool: {},
    linter: {},
    peer: {},
    native: { os: [process.platform], cpu: [process.arch] },
    foreign: { os: ['aix'], cpu: [process.arch] },
  }
  for (const [name, system] of Object.entries(systems)) {
    mkdirSync(join(cwd, name))
    write(`${name}/package.json`, { name, version: '2.0.0', ...system })
  }
  for (const [workspace, name] of Object.entries({ check: 'linter', bench: 'peer' })) {
    mkdirSync(join(cwd, workspace))
    write(`${workspace}/package.json`, { name: workspace, devDependencies: { [name]: `file:../${name}-2.0.0.tgz` } })
  }
  write('package.json', {
    workspaces: ['check', 'bench'],
    devDependencies: { tool: 'file:tool-2.0.0.tgz' },
    optionalDependencies: { native: 'file:native-2.0.0.tgz', foreign: 'file:foreign-2.0.0.tgz' },
  })
  run('npm', 'pack', './tool', './linter', './peer', './native', './foreign')
  run('npm', 'install', '--include=dev')
}, 60_000)
afterAll(() => remove('.'))

it.each([
  ['The packages are missing', () => remove('node_modules')],
  ['The packages are not from a finished install by npm', () => remove('node_modules/.package-lock.json')],
  ['The package tool is missing', () => remove('node_modules/tool')],
  ['The package native is missing', () => remove('node_modules/native')],
  ['tool is 1.0.0, but package-lock.json has 2.0.0', () => write(TOOL, { version: '1.0.0' })],
])('says “%s”, and installs once', (reason, damage) => {
  damage()
  const { exitCode, stderr } = install()
  expect(stderr).toContain(`${reason}. Running npm ci…`)
  expect(exitCode).toBe(0)
  expect(readFileSync(join(cwd, TOOL), 'utf8')).toContain('2.0.0')
  expect(install()).toMatchObject({ exitCode: 0, stdout: '', stderr: '' })
})

it('installs a workspace’s packages only when asked, and keeps the builds and the other workspaces', () => {
  const present = () =>
    ['tool', 'linter', 'peer', '.cache'].filter((name) => existsSync(join(cwd, 'node_modules', name)))
  const lock = readFileSync(join(cwd, 'package-lock.json'), 'utf8')
  remove('node_modules')
  install()
  expect(present()).toEqual(['tool'])
  mkdirSync(join(cwd, 'node_modules/.cache'))
  expect(install('check').stderr).toContain('The package linter is missing. Running npm install…')
  expect(present()).toEqual(['tool', 'linter', '.cache'])
  install('bench')
  expect(present()).toEqual(['tool', 'linter', 'peer', '.cache'])
  expect(install('check', 'bench')).toMatchObject({ exitCode: 0, stdout: '', stderr: '' })
  expect(readFileSync(join(cwd, 'package-lock.json'), 'utf8')).toBe(lock)
})

it('stops if npm ci fails', () => {
  remove('node_modules')
  remove('package-lock.json')
  const { exitCode, stderr } = install()
  expect(stderr).toContain('npm ci failed, so nothing was started.')
  expect(exitCode).toBe(1)
})
