import { defineConfig } from 'vite'

/** The server of the page tests. A page loads about a hundred files, and need not ask for each of them again. */
export default defineConfig({ preview: { headers: { 'cache-control': 'max-age=3600' } } })
