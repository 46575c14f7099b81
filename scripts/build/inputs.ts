// The kinds of file that builds read. Each output names its kinds, so that an edit rebuilds only what contains it.

/** The files in these paths, without those that `ignored` matches. It is also asked about folders. */
export interface Files {
  paths: readonly string[]
  ignored?: RegExp | undefined
}

/** All that a bundler can import from the source, with the build's own scripts. */
export const CODE: Files = {
  paths: [
    'src',
    ...['ask', 'build', 'chapters', 'generate', 'package', 'vite'].map((folder) => `scripts/${folder}`),
    ...['base', 'core', 'app', 'worker', 'node'].map((part) => `tsconfig.${part}.json`),
    'package.json',
    'package-lock.json',
  ],
  ignored: /\.(test\.tsx?|testing\.ts|md)$/,
}

/** The scenarios, lessons and challenges, which the chapters' compiler reads from disk. */
export const CONTENT: Files = {
  paths: ['src/labs', 'src/comparisons'],
  ignored: /^src\/\w+\/[^/]+\/(?!(scenarios|lessons|challenges)\b)/,
}

export const MANUAL: Files = { paths: ['docs', 'src/labs'], ignored: /^src\/labs\/[^/]+\/(?!\w+\.md$)/ }

/** The page's own files besides its code. The schemas in `public` are generated. */
export const SHELL: Files = { paths: ['public', 'index.html', 'LICENSE', 'vite.config.ts'], ignored: /\.schema\.json$/ }
