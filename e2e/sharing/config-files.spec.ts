import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from '../support/lab-page.ts'

const SAMPLES = join(import.meta.dirname, '../../src/labs/kafka/config-file/samples')

test('files of Spring, Compose, Kubernetes, Strimzi and kafka-topics.sh open the Kafka lab @kafka @release', async ({
  lab,
  page,
}) => {
  await lab.open('?lab=ping')
  const drop = async (name: string): Promise<void> => {
    const dataTransfer = await page.evaluateHandle(
      (file) => {
        const data = new DataTransfer()
        data.items.add(new File([file.text], file.name))
        return data
      },
      { name, text: readFileSync(join(SAMPLES, name), 'utf8') },
    )
    await page.dispatchEvent('body', 'drop', { dataTransfer })
  }
  for (const [name, report] of [
    ['application.yml', /uses 6 settings.*group\.idbilling/],
    ['compose.yml', /uses 2 settings.*min\.insync\.replicas2/],
    ['strimzi-topic.yaml', /uses 3 settings.*num\.partitions6replication\.factor2/],
    ['pod-variables.yaml', /uses 2 settings.*default\.replication\.factor3/],
    ['topic-describe.txt', /uses 3 settings.*num\.partitions6.*Not modelled \(1\)segment\.bytes/],
  ] as const) {
    await drop(name)
    await expect(page.locator('.config-file')).toContainText(report)
  }
  await page.keyboard.press('Escape')
  await expect.poll(async () => (await lab.state()).lab).toBe('kafka')
  await drop('refused-heartbeat.properties')
  await expect(page.getByRole('alert')).toContainText('Kafka’s consumer would not start')
})
