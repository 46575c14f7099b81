// Bundles the measurements as the page's own code is bundled, and runs them: through a loader's wrappers an engine is
// measurably slower than anybody will ever run it.
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('..', import.meta.url))
const installed = spawnSync(process.execPath, ['scripts/build/install.mjs', 'bench'], { cwd: root, stdio: 'inherit' })
if (installed.status !== 0) process.exit(1)
const { build } = await import('vite')
await build({ root, logLevel: 'warn' })
const outDir = `${root}node_modules/.cache/bench`
await build({
  root,
  configFile: false,
  logLevel: 'warn',
  build: { ssr: 'bench/main.ts', outDir, emptyOutDir: true, minify: false, target: 'es2022' },
})
const { status } = spawnSync(process.execPath, ['--expose-gc', `${outDir}/main.js`, ...process.argv.slice(2)], {
  stdio: 'inherit',
})
process.exit(status ?? 1)
