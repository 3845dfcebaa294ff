// The time axis: what happened, in lanes, with a slider for the moment that the topology shows.
import type { History } from '../types'
import { Ticks } from '../ticks'
import { clock, duration, moment } from '../time'
import { px, useSize } from '../size'
import { faults, lags, leaders, silences, starts, type Band } from './replay'

interface Props {
  history: History
  apps: string[]
  from: number
  to: number
  /** at is the chosen moment; the end of the axis while the page is live. */
  at: number
  live: boolean
  onMove: (time: number) => void
}

const laneHeight = 20

export function Axis({ history, apps, from, to, at, live, onMove }: Props) {
  const { element, width } = useSize<HTMLDivElement>()
  const x = (time: number) => Math.max(0, Math.min(width, ((time - from) / (to - from)) * width))
  const bands = { from, to, x }
  const perPixel = (to - from) / Math.max(width, 1)
  const lagging = lags(history.members, from, to)
  const broken = faults(history.marks, from, to)
  const begun = starts(history.marks, apps, 40 * perPixel)
  // A label ends where the next one begins.
  const room = (i: number) => {
    const [left, next] = [x(begun[i]!.time), begun[i + 1]]
    return next ? x(next.time) - left : Math.max(60, width - left)
  }
  return (
    <div class="axis">
      <div class="lanes" ref={element}>
        <Lane name="PostgreSQL leader">
          <Bands {...bands} list={leaders(history.members, 'postgres', from, to)} />
        </Lane>
        <Lane name="Redis master">
          <Bands {...bands} list={leaders(history.members, 'redis', from, to)} />
        </Lane>
        <Lane name="Lag ≥ 1 s">
          <Bands {...bands} list={lagging} kind="lagging" />
        </Lane>
        <Lane name="Faults">
          <Bands {...bands} list={broken} kind="broken" />
        </Lane>
        <Lane name="Apps">
          {begun.map((start, i) => (
            <span
              key={start.time}
              class={`start ${start.bad ? 'bad' : ''}`}
              title={`${clock(start.time)} ${start.text}`}
              style={{ left: px(x(start.time)), maxWidth: px(room(i)) }}
            >
              {start.text}
            </span>
          ))}
        </Lane>
        <Lane name="Errors in logs" tall>
          <Errors history={history} x={x} />
        </Lane>
        <div class="ticks" aria-hidden="true">
          <Ticks from={from} to={to} width={width} />
        </div>
        {silences(history.lines).map((band) => (
          <span
            key={band.from}
            class="silence"
            style={{ left: px(x(band.from)), width: px(x(band.to) - x(band.from)) }}
          >
            {x(band.to) - x(band.from) > 80 && band.text}
          </span>
        ))}
        {!live && (
          <div class="cursor" style={{ left: px(x(at)) }} aria-hidden="true">
            <b>{clock(at)}</b>
          </div>
        )}
        <input
          type="range"
          min={0}
          max={Math.round((to - from) / 1000)}
          step={Math.max(1, Math.round((to - from) / 1e6))}
          value={Math.round((at - from) / 1000)}
          aria-label="Moment that the topology shows"
          aria-valuetext={live ? 'now' : `${moment(at)}, ${duration((Date.now() - at) / 1000)} ago`}
          onInput={(event) => onMove(from + 1000 * Number(event.currentTarget.value))}
        />
      </div>
      <Table history={history} from={from} to={to} />
    </div>
  )
}

function Lane({ name, tall, children }: { name: string; tall?: boolean; children: preact.ComponentChildren }) {
  return (
    <div class="lane" style={{ height: px(tall ? 2 * laneHeight : laneHeight) }}>
      <span class="label">{name}</span>
      {children}
    </div>
  )
}

interface BandsProps {
  list: Band[]
  kind?: string
  x: (time: number) => number
}

/** Bands shows what lasted from when to when. Without a kind, a band without a text is a time without a leader. */
function Bands({ list, kind, x }: BandsProps) {
  return (
    <>
      {list.map((band) => {
        const width = Math.max(x(band.to) - x(band.from), 3)
        const wide = width > 30
        const text = band.text || 'no leader'
        return (
          <span
            key={`${band.from}${text}`}
            class={`band ${kind ?? (band.text ? 'leading' : 'missing')} ${wide ? 'wide' : ''}`}
            title={`${text}, ${clock(band.from)} for ${duration((band.to - band.from) / 1000)}`}
            style={{ left: px(x(band.from)), width: px(width) }}
          >
            {wide && text}
          </span>
        )
      })}
    </>
  )
}

function Errors({ history, x }: { history: History; x: (time: number) => number }) {
  const { start, step, errors } = history.lines
  const top = Math.max(5, ...errors)
  const begin = Date.parse(start)
  const time = (i: number) => begin + i * step * 1000
  return (
    <svg width="100%" height="100%" aria-hidden="true">
      {errors.map((count, i) => {
        const [left, right] = [x(time(i)), x(time(i + 1))]
        const height = count && Math.max(2, (count / top) * (2 * laneHeight - 4))
        return (
          <rect key={i} x={left} width={Math.max(1, right - left - 1)} y={2 * laneHeight - height} height={height} />
        )
      })}
    </svg>
  )
}

/** Table has the same for screen readers. */
function Table({ history, from, to }: { history: History; from: number; to: number }) {
  const rows = [
    ...leaders(history.members, 'postgres', from, to).map((band) => ({ ...band, what: 'PostgreSQL leader' })),
    ...leaders(history.members, 'redis', from, to).map((band) => ({ ...band, what: 'Redis master' })),
    ...faults(history.marks, from, to).map((band) => ({ ...band, what: 'Fault' })),
  ]
  return (
    <div class="unseen">
      <table>
        <caption>
          What happened from {moment(from)} to {moment(to)}
        </caption>
        <thead>
          <tr>
            <th>From</th>
            <th>To</th>
            <th>What</th>
            <th>Details</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row, i) => (
            <tr key={i}>
              <td>{clock(row.from)}</td>
              <td>{clock(row.to)}</td>
              <td>{row.what}</td>
              <td>{row.text || 'none'}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}
