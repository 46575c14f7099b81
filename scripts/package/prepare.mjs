// Builds only when npm installs the package from a git URL. npm also runs this after `npm ci` in a checkout, which does
// not set npm_package_resolved, and after `prepack` in `npm pack`.

// `src/index.ts` imports the file that this writes.
import '../generate/lab-exports.mjs'

const { npm_package_resolved: resolved, npm_command: command } = process.env
if (resolved && command !== 'pack' && command !== 'publish') {
  const { xSync } = await import('tinyexec')
  process.exit(xSync('npm', ['run', 'prepack'], { nodeOptions: { stdio: 'inherit' } }).exitCode ?? 1)
}
