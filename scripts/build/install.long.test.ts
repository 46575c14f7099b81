import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { xSync } from 'tinyexec'
import { afterAll, beforeAll, expect, it } from 'vitest'

const cwd = mkdtempSync(join(tmpdir(), 'netsplit install '))
const env = { NODE_ENV: 'production', npm_config_offline: 'true', npm_config_audit: 'false' }
const run = (program: string, ...args: string[]) => xSync(program, args, { nodeOptions: { cwd, env } })
const install = () => run(process.execPath, join(import.meta.dirname, 'install.mjs'))
const write = (path: string, value: object) => writeFileSync(join(cwd, path), JSON.stringify(value))
const remove = (path: string) => rmSync(join(cwd, path), { recursive: true, force: true })
const TOOL = 'node_modules/tool/package.json'

beforeAll(() => {
  const systems = {
    tool: {},
    native: { os: [process.platform], cpu: [process.arch] },
    foreign: { os: ['aix'], cpu: [process.arch] },
  }
  for (const [name, system] of Object.entries(systems)) {
    mkdirSync(join(cwd, name))
    write(`${name}/package.json`, { name, version: '2.0.0', ...system })
  }
  write('package.json', {
    devDependencies: { tool: 'file:tool-2.0.0.tgz' },
    optionalDependencies: { native: 'file:native-2.0.0.tgz', foreign: 'file:foreign-2.0.0.tgz' },
  })
  run('npm', 'pack', './tool', './native', './foreign')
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

it('stops if npm ci fails', () => {
  remove('node_modules')
  remove('package-lock.json')
  const { exitCode, stderr } = install()
  expect(stderr).toContain('npm ci failed, so nothing was started.')
  expect(exitCode).toBe(1)
})
