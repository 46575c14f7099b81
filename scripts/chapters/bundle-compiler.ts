// Bundles `write.ts` with the labs' engines, into the folder that the argument names.
import { dirname } from 'node:path'
import { pathToFileURL } from 'node:url'
import { build, type Plugin } from 'vite'

/** Some modules find the project's files from their own place. */
const placeInSource: Plugin = {
  name: 'netsplit:place-in-source',
  transform: {
    filter: { id: { exclude: /node_modules/ }, code: /import\.meta\.(url|dirname)/ },
    handler: (code, id) =>
      code
        .replaceAll('import.meta.url', () => JSON.stringify(pathToFileURL(id)))
        .replaceAll('import.meta.dirname', () => JSON.stringify(dirname(id))),
  },
}

const [outDir = ''] = process.argv.slice(2)

await build({
  configFile: false,
  logLevel: 'warn',
  publicDir: false,
  plugins: [placeInSource],
  ssr: { noExternal: true },
  build: {
    ssr: 'scripts/chapters/write.ts',
    outDir,
    target: 'node26',
    rolldownOptions: { checks: { ineffectiveDynamicImport: false, pluginTimings: false } },
  },
})
