// The linter's configuration. Import rules come from one table of layers; scripts/check/layers.test.ts tests them.

const SCREEN = ['react', 'react-dom', 'react-dom/*', 'zustand', 'd3', 'd3-*', 'framer-motion']
const ALL = [
  'base',
  'kernel',
  'check',
  'features',
  'wire',
  'calculators',
  'practice',
  'files',
  'assignments',
  'kit',
  'labs',
  'engine',
  'comparisons',
  'storage',
  'ui',
  'app',
  'cli',
  'hunt',
  'search',
  'playwright',
  'embed',
]

const BELOW_FILES = ['base', 'kernel', 'check', 'features']
const BELOW_KIT = [...BELOW_FILES, 'files']
/** A lab may have folders of these names, so `labPatterns` matches them by depth. */
const SUBJECTS = ['wire', 'calculators', 'practice']
const ENTRY_POINTS = { engine: '!**/kit/{index,programs,wire,maelstrom}.ts', stage: '!**/ui/index.ts' }
/** The workbench's view keeps its user's programs. */
const VIEW_IMPORTS = [...Object.values(ENTRY_POINTS), '!**/storage/programs.ts']

/** One row per depth, because a relative path leaves a lab's folder only after that many `../`. */
const labLayers = (folder, depths, layer) =>
  Object.fromEntries(
    depths.map((depth) => [
      `src/labs/*/${folder}${'*/'.repeat(depth - Number(folder !== ''))}*`,
      { ...layer, may: ['labs', ...SUBJECTS], outOfLab: depth + 1 },
    ]),
  )

/** The folders of `src/app`. Each may import those before it. `main.tsx` puts them together. */
const PAGE_ORDER = ['core', 'frame', 'inspect', 'play', 'learn', 'compare', 'read', 'share', 'teach', 'page']

/** The files of `src/app/core` that may change the store: at most ten. `controller/page.ts` passes it to the controller. */
const WRITERS = [
  'actions.ts',
  'mode-actions.ts',
  'notices.ts',
  'panels.ts',
  'address/appearance.ts',
  'controller/page.ts',
  'lesson/page-lesson.ts',
  'open/afresh.ts',
]

const APP = {
  may: [...BELOW_KIT, ...SUBJECTS, 'assignments', 'kit', 'hunt', 'search', 'storage', 'ui', 'embed'],
  exceptions: ['!**/engine/messages.ts', '!**/engine/inline.ts', '!**/engine/worker.ts'],
  screen: true,
}
const NO_WRITING = {
  group: ['**/store.ts'],
  importNames: ['update', 'pageStore'],
  message: 'use an action of app/core',
}

const laterThan = (folder) => ({
  regex: `^(\\.\\./)+(${[...PAGE_ORDER.slice(PAGE_ORDER.indexOf(folder) + 1), 'main'].join('|')})[/.]`,
  message: `app/${folder} may import only the folders before it: ${PAGE_ORDER.join(', ')}; see core/features.ts`,
})

const pageLayers = Object.fromEntries([
  ['src/app/**', { ...APP, refuses: [NO_WRITING] }],
  ...PAGE_ORDER.map((folder) => [`src/app/${folder}/**`, { ...APP, refuses: [laterThan(folder), NO_WRITING] }]),
  ...WRITERS.map((file) => [`src/app/core/${file}`, { ...APP, refuses: [laterThan('core')] }]),
])

/**
 * For each folder: the folders of `src` that it `may` import, those whose `types` it may import, single files that are
 * `exceptions`, and whether it may use the `screen` libraries and the `host` (Node). A later row overrides an earlier one.
 */
const layers = {
  'src/base/**': { may: [] },
  'src/kernel/**': { may: ['base'] },
  'src/check/**': { may: ['base', 'kernel'] },
  'src/features/**': { may: ['base', 'kernel', 'check'], types: ['wire'] },
  'src/wire/**': { may: ['base', 'kernel', 'check'], types: ['features'] },
  'src/calculators/**': { may: BELOW_FILES },
  'src/files/**': { may: BELOW_FILES },
  'src/practice/**': { may: [...BELOW_FILES, 'practice'] },
  'src/assignments/**': { may: [...BELOW_KIT, 'practice'] },
  'src/kit/**': { may: [...BELOW_KIT, ...SUBJECTS] },
  ...labLayers('', [0, 1, 2, 3, 4], { exceptions: [ENTRY_POINTS.engine] }),
  ...labLayers('view/', [1, 2, 3], { exceptions: VIEW_IMPORTS, screen: true }),
  'src/comparisons/**': { may: [...BELOW_KIT, 'kit', 'labs', 'engine'] },
  'src/engine/**': { may: [...BELOW_KIT, 'wire', 'assignments', 'hunt', 'search'] },
  'src/hunt/**': { may: BELOW_KIT },
  'src/search/**': { may: BELOW_FILES },
  'src/storage/**': { may: ['base'], types: ['files'], screen: true },
  'src/ui/**': { may: ['base', 'storage'], types: ['kernel', 'features', 'files'], screen: true },
  ...pageLayers,
  'src/embed/**': { may: [] },
  'src/playwright/**': { may: ['base', 'cli'], types: ['kernel', 'app'], host: true },
  'src/cli/**': { may: [...BELOW_KIT, ...SUBJECTS, 'assignments', 'kit', 'engine', 'hunt', 'search'], host: true },
}

const CLOCKS = [
  'Date',
  'performance',
  'setTimeout',
  'setInterval',
  'queueMicrotask',
  'requestAnimationFrame',
  'Intl',
  'crypto',
]
const STORAGE = ['localStorage', 'sessionStorage'].map((name) => ({ name, message: 'use src/storage' }))
const INEXACT = [
  'random',
  'log',
  'log2',
  'log10',
  'log1p',
  'exp',
  'expm1',
  'pow',
  'sin',
  'cos',
  'tan',
  'atan',
  'atan2',
  'tanh',
  'cbrt',
  'hypot',
]
const DETERMINISTIC = [
  'src/base/**',
  'src/kernel/**',
  'src/check/**',
  'src/features/**',
  'src/wire/**',
  'src/calculators/**',
  'src/files/**',
  'src/practice/*',
  'src/assignments/**',
  'src/kit/**',
  'src/labs/**',
  'src/comparisons/**',
  'src/engine/**',
  'src/hunt/**',
  'src/search/**',
]

/** In lines of code, without blank lines and comments. */
const LONGEST_FUNCTION = 70

const patterns = ({ may, types = [], exceptions = [], screen = false, host = false }) => {
  const forbidden = ALL.filter((layer) => !may.includes(layer) && !types.includes(layer))
  return [
    ...forbidden.map((layer) => ({
      group: [`**/${layer}/**`, ...exceptions],
      message: `this layer may not import ${layer}${exceptions.length > 0 ? `, except ${exceptions.join(' ')}` : ''}`,
    })),
    ...types.map((layer) => ({ group: [`**/${layer}/**`], allowTypeImports: true, message: `only types of ${layer}` })),
    ...(screen ? [] : [{ group: SCREEN, message: 'no screen below ui' }]),
    ...(host ? [] : [{ regex: '^node:', message: 'nothing of the host but in cli' }]),
  ]
}

const labPatterns = (up) => [
  { regex: `^(\\.\\./){${up}}[a-z]`, message: 'a lab never imports another lab' },
  {
    regex: `^(\\.\\./){${up + 1}}(${SUBJECTS.join('|')})/`,
    message: 'a lab imports only the entry points of kit and ui',
  },
]

const override = ([files, layer]) => {
  const beside = layer.outOfLab === undefined ? [] : labPatterns(layer.outOfLab)
  return {
    files: [files],
    excludeFiles: ['**/*.test.ts', '**/*.testing.ts'],
    rules: {
      'no-restricted-imports': ['error', { patterns: [...patterns(layer), ...beside, ...(layer.refuses ?? [])] }],
    },
  }
}

export default {
  plugins: ['typescript', 'unicorn', 'oxc', 'react', 'import', 'jsx-a11y', 'vitest'],
  jsPlugins: ['./scripts/lint/rules.mjs'],
  categories: { correctness: 'error', suspicious: 'warn', perf: 'warn' },
  // `npm test` leaves out the rules that need types, which take most of the time.
  options: { typeAware: process.env.LINT_WITHOUT_TYPES !== '1', typeCheck: false },
  rules: {
    'netsplit/no-packed-declarations': 'error',
    'import/no-cycle': ['error', { ignoreTypes: false }],
    'import/no-mutable-exports': 'error',
    'react/react-in-jsx-scope': 'off',
    // A table column's `cell` is called as a function, not mounted as a component.
    'react/no-unstable-nested-components': ['warn', { allowAsProps: true }],
    'typescript/no-floating-promises': 'error',
    'typescript/switch-exhaustiveness-check': ['error', { considerDefaultExhaustiveForUnions: true }],
    'typescript/no-explicit-any': 'error',
    'typescript/unbound-method': 'off',
    'react/rules-of-hooks': 'error',
    'react/exhaustive-deps': 'error',
    // These two repeat the rule above.
    'react/memo-dependencies': 'off',
    'react/exhaustive-effect-dependencies': 'off',
    'unicorn/require-post-message-target-origin': 'off',
    'unicorn/prefer-add-event-listener': 'off',
    'unicorn/consistent-function-scoping': 'off',
    'typescript/no-unsafe-type-assertion': 'off',
    // A lab whose types are not known has `never` for the keys of its settings.
    'typescript/no-unsafe-never': 'off',
    // `void` keeps a callback from returning a value, such as one that Playwright would copy out of the page.
    'typescript/no-meaningless-void-operator': 'off',
    'typescript/consistent-type-imports': 'error',
    'no-await-in-loop': 'off',
    'no-console': 'off',
    'import/no-named-as-default-member': 'off',
    'unicorn/prefer-set-has': 'off',
    'unicorn/no-thenable': 'off',
    'no-shadow': 'off',
    'import/no-unassigned-import': 'off',
    'jsx-a11y/control-has-associated-label': 'off',
    'jsx-a11y/label-has-associated-control': ['error', { controlComponents: ['Select'] }],
    'jsx-a11y/no-static-element-interactions': 'off',
    'jsx-a11y/no-noninteractive-element-interactions': 'off',
    'jsx-a11y/click-events-have-key-events': 'off',
    'jsx-a11y/role-supports-aria-props': 'off',
    'oxc/no-map-spread': 'off',
    'oxc/approx-constant': 'off',
    'typescript/consistent-return': 'off',
    'vitest/expect-expect': 'off',
    'vitest/valid-expect': ['error', { maxArgs: 2 }],
    'vitest/no-conditional-expect': 'off',
    'jsx-a11y/prefer-tag-over-role': 'off',
  },
  overrides: [
    ...Object.entries(layers).map(override),
    {
      files: ['src/**', 'bench/**', 'scripts/**'],
      excludeFiles: ['**/*.test.ts', '**/*.testing.ts'],
      rules: {
        'max-lines-per-function': ['error', { max: LONGEST_FUNCTION, skipBlankLines: true, skipComments: true }],
      },
    },
    {
      files: ['src/app/**', 'src/storage/**', 'src/ui/**', 'src/labs/*/view/**'],
      excludeFiles: ['**/*.test.ts', 'src/storage/storage.ts'],
      rules: { 'no-restricted-globals': ['error', ...STORAGE] },
    },
    {
      files: ['src/app/**'],
      excludeFiles: ['**/*.test.ts', 'src/app/core/address/entries.ts'],
      rules: { 'no-restricted-globals': ['error', { name: 'history', message: 'use app/core/address' }, ...STORAGE] },
    },
    {
      files: DETERMINISTIC,
      excludeFiles: ['**/*.test.ts', '**/*.testing.ts', 'src/engine/worker.ts', 'src/labs/*/view/**'],
      rules: {
        'no-restricted-globals': ['error', ...CLOCKS],
        'no-restricted-properties': [
          'error',
          ...INEXACT.map((property) => ({
            object: 'Math',
            property,
            message: 'differs between engines or runs; see base/math and base/random',
          })),
        ],
      },
    },
  ],
  ignorePatterns: ['dist*', 'node_modules', 'playwright-report', 'test-results', 'reports'],
}
