# The hosted zone and the email authentication records. The app stage adds the portal's own record.

resource "aws_route53_zone" "domain" {
  #checkov:skip=CKV2_AWS_38:DNSSEC needs a record in the parent zone, which may be elsewhere
  #checkov:skip=CKV2_AWS_39:The zone's records are public, and query logs would not be used
  count = var.zone_id == null ? 1 : 0
  name  = var.domain
}

locals {
  zone_id     = var.zone_id == null ? aws_route53_zone.domain[0].zone_id : var.zone_id
  dkim_tokens = aws_sesv2_email_identity.domain.dkim_signing_attributes[0].tokens
  mail_from   = aws_sesv2_email_identity_mail_from_attributes.domain.mail_from_domain
}

resource "aws_route53_record" "dkim" {
  # SES generates three DKIM tokens. They are unknown at plan time, so they cannot be for_each keys.
  count   = 3
  zone_id = local.zone_id
  name    = "${local.dkim_tokens[count.index]}._domainkey.${var.domain}"
  type    = "CNAME"
  ttl     = 3600
  records = ["${local.dkim_tokens[count.index]}.dkim.amazonses.com"]
}

resource "aws_route53_record" "mail_from_mx" {
  zone_id = local.zone_id
  name    = local.mail_from
  type    = "MX"
  ttl     = 3600
  records = ["10 feedback-smtp.${var.region}.amazonses.com"]
}

resource "aws_route53_record" "mail_from_spf" {
  zone_id = local.zone_id
  name    = local.mail_from
  type    = "TXT"
  ttl     = 3600
  records = ["v=spf1 include:amazonses.com -all"]
}

resource "aws_route53_record" "dmarc" {
  zone_id = local.zone_id
  name    = "_dmarc.${var.domain}"
  type    = "TXT"
  ttl     = 3600
  records = ["v=DMARC1; p=reject"]
}
