import './scripts/generate/lab-exports.mjs'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { scenarioIndex } from './scripts/vite/scenario-index.ts'
import { embedBeside, embedText } from './scripts/vite/embed-scripts.ts'
import { licences } from './scripts/vite/licences.ts'
import { offline } from './scripts/vite/offline.ts'
import { pageStart } from './scripts/vite/page-start.ts'
import { TARGET } from './scripts/vite/browsers.ts'
import { chapters } from './scripts/chapters/vite-plugin.ts'
import { chunkIndex } from './scripts/vite/chunk-index.ts'
import { chunkFileNames, chunks, preloadedFiles } from './scripts/vite/chunks.ts'
import { commonArrays } from './scripts/vite/common-arrays.ts'
import { engineWorker } from './scripts/vite/engine-worker.ts'
import { entryPoints } from './scripts/vite/entry-points.ts'
import { programBox } from './scripts/vite/program-box.ts'
import { bindImports } from './scripts/vite/bind-imports.ts'
import { filesOnRequest } from './scripts/vite/on-request.ts'
import { askIndex, askIndexLater } from './scripts/vite/ask-index.ts'

/** What is bundled apart from the page, for the list of licences. */
const modules: string[] = []

export default defineConfig({
  base: './',
  plugins: [
    react(),
    entryPoints(),
    commonArrays(),
    scenarioIndex(),
    chapters(),
    askIndex(),
    askIndexLater(),
    engineWorker(),
    programBox(modules),
    pageStart(),
    embedBeside(),
    embedText(),
    filesOnRequest(),
    offline(),
    licences(modules),
    chunkIndex(),
    bindImports(),
  ],
  build: {
    target: TARGET,
    reportCompressedSize: false,
    // The editor, the programs' engine and the search index load on first use, and are above the default.
    chunkSizeWarningLimit: 700,
    rolldownOptions: {
      output: { chunkFileNames, entryFileNames: chunkFileNames, codeSplitting: { groups: chunks } },
      // A lazy part may import statically what another part imports on demand.
      checks: { ineffectiveDynamicImport: false, pluginTimings: false },
    },
    modulePreload: { polyfill: false, resolveDependencies: preloadedFiles },
  },
})
