import type { Resources as Data, State, Use } from '../types'
import { useFetch } from '../api'
import { HealthMark } from '../marks'
import { amount, memory } from '../units'
import { px } from '../size'
import { Content } from './table'

/** Resources compares what nodes and pods use with their limits. */
export function Resources({ state }: { state: State }) {
  const loaded = useFetch<Data>('/api/resources', 5000)
  const own = new Set(state.components.flatMap((component) => component.members.map((member) => member.name)))
  return (
    <Content loaded={loaded}>
      {({ nodes, warnings, traffic }) => (
        <>
          {warnings.map((text) => (
            <p key={text}>
              <HealthMark health="Degraded" /> {text}
            </p>
          ))}
          <table class="short">
            <caption>Machine</caption>
            <Head extra={['Disk']} />
            <tbody>
              {nodes.map((node) => (
                <tr key={node.name}>
                  <th scope="row">{node.name}</th>
                  <Amount use={node.cpu} text={cores} />
                  <Amount use={node.memory} text={memory} />
                  <Amount use={node.disk} text={amount} />
                </tr>
              ))}
            </tbody>
          </table>
          <table class="short">
            <caption>Environment</caption>
            <Head extra={['Received', 'Sent']} />
            <tbody>
              {nodes
                .flatMap((node) => node.pods)
                .filter((pod) => own.has(pod.name))
                .map((pod) => (
                  <tr key={pod.name}>
                    <th scope="row">{pod.name}</th>
                    <Amount use={pod.cpu} text={cores} />
                    <Amount use={pod.memory} text={memory} />
                    <td>{traffic[pod.name] && `${amount(traffic[pod.name].received)}/s`}</td>
                    <td>{traffic[pod.name] && `${amount(traffic[pod.name].sent)}/s`}</td>
                  </tr>
                ))}
            </tbody>
          </table>
        </>
      )}
    </Content>
  )
}

const Head = ({ extra }: { extra: string[] }) => (
  <thead>
    <tr>
      {['Name', 'CPU', 'Memory', ...extra].map((name) => (
        <th key={name} scope="col">
          {name}
        </th>
      ))}
    </tr>
  </thead>
)

const cores = (thousandths: number): string => (thousandths / 1000).toFixed(2)

/** near is the part of a limit from which a use stands out. */
const near = 0.9

function Amount({ use, text }: { use: Use; text: (value: number) => string }) {
  const part = use.limit ? Math.min(1, use.used / use.limit) : 0
  return (
    <td>
      <span class={`use ${part >= near ? 'near' : ''}`}>
        <i style={{ width: px(64 * part) }} />
      </span>
      {text(use.used)}
      {use.limit ? <span class="soft"> of {text(use.limit)}</span> : ''}
    </td>
  )
}
